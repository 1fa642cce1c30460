package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.linking.Instrumentation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;

/**
 * Defines the classes of an ordinary test anew for one run. So their static fields hold nothing of another subject.
 * Their clock and their random numbers are the same in each run, and they have no limits in seconds.
 */
final class CheckLoader extends ClassLoader {

    private final CheckInfo check;

    CheckLoader(CheckInfo check) {
        super(check.type().getClassLoader());
        this.check = check;
        // As under Maven, and in editors.
        setDefaultAssertionStatus(true);
    }

    /** Selects the check among the classes of this loader. */
    DiscoverySelector selector() throws ClassNotFoundException {
        List<Class<?>> around = new ArrayList<>();
        Class<?> type = loadClass(check.type().getName());
        for (Class<?> nested : check.nested()) {
            around.add(type);
            type = loadClass(nested.getName());
            if (Modifier.isStatic(type.getModifiers())) {
                around.clear();
            }
        }
        Method method = Stream.of(
                        loadClass(check.method().getDeclaringClass().getName()).getDeclaredMethods())
                .filter(one -> one.toString().equals(check.method().toString()))
                .findFirst()
                .orElseThrow();
        return around.isEmpty() || check.isOfJqwik()
                ? DiscoverySelectors.selectMethod(type, method)
                : DiscoverySelectors.selectNestedMethod(around, type, method);
    }

    /** Whether a class is of the check's package. */
    boolean defines(String name) {
        String packageName = name.substring(0, Math.max(0, name.lastIndexOf('.')));
        return packageName.equals(check.type().getPackageName());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!defines(name) || getParent().getResource(name.replace('.', '/') + ".class") == null) {
            return getParent().loadClass(name);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            if (known != null) {
                return known;
            }
            byte[] bytes = Instrumentation.untimed(ClassFiles.read(getParent(), name));
            return defineClass(name, bytes, 0, bytes.length);
        }
    }
}
