package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.lab.ProjectJar.Folder;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.objectweb.asm.tree.ClassNode;

/** Loads the tests of an imported lab to list them and to read their annotations. The loader is named after the lab. */
public final class TestListingLoader extends ClassLoader {

    private final SortedMap<String, byte[]> visible;
    private final SortedMap<String, byte[]> all;
    private final SortedMap<String, byte[]> declarations;
    private final Map<String, ClassNode> parsed = new ConcurrentHashMap<>();
    private final Map<String, Set<String>> visibleMethods = new ConcurrentHashMap<>();

    TestListingLoader(String lab, Project project) {
        super(lab, project.libraryLoader());
        visible = project.read(Folder.CLASSES, false);
        all = project.read(Folder.CLASSES, true);
        declarations = project.read(Folder.DECLARATIONS, true);
    }

    /** The hidden or the visible test classes, sorted by name. */
    public List<Class<?>> classes(boolean hidden) {
        return all.keySet().stream()
                .filter(name -> visible.containsKey(ClassFiles.topLevel(name)) != hidden)
                .<Class<?>>map(this::define)
                .toList();
    }

    /** The class file as javac wrote it; empty if that class is not one of the tests. */
    public Optional<ClassNode> code(Class<?> type) {
        return Optional.ofNullable(all.get(type.getName()))
                .map(bytes -> parsed.computeIfAbsent(type.getName(), name -> ClassFiles.parse(bytes)));
    }

    boolean isHidden(Class<?> type) {
        return all.containsKey(type.getName()) && !visible.containsKey(type.getName());
    }

    /** Whether the sources that learners get lack that method. */
    boolean isHidden(Method method) {
        String owner = method.getDeclaringClass().getName();
        return visible.containsKey(owner)
                ? !visibleMethods.computeIfAbsent(owner, this::methodsOf).contains(method.getName())
                : isHidden(method.getDeclaringClass());
    }

    private Set<String> methodsOf(String owner) {
        return ClassFiles.parse(visible.get(owner)).methods.stream()
                .map(method -> method.name)
                .collect(Collectors.toSet());
    }

    /** Prefers the lab's own classes, because a learner's build has classes of the same names on its class path. */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return all.containsKey(name) || declarations.containsKey(name) ? define(name) : super.loadClass(name, resolve);
    }

    private synchronized Class<?> define(String name) {
        Class<?> loaded = findLoadedClass(name);
        byte[] bytes = all.getOrDefault(name, declarations.get(name));
        return loaded != null ? loaded : defineClass(name, bytes, 0, bytes.length);
    }
}
