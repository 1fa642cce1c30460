package gossipkit.grading.remote.testrunner;

import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Defines tests. */
final class TestLoader extends ClassLoader {

    static {
        registerAsParallelCapable();
    }

    private final TreeMap<String, byte[]> tests;

    /** @param tests class files by binary name */
    TestLoader(Map<String, byte[]> tests) {
        super(TestLoader.class.getClassLoader());
        this.tests = new TreeMap<>(tests);
    }

    /** The binary names of the tests' classes. */
    SortedSet<String> names() {
        return new TreeSet<>(tests.keySet());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] bytes = tests.get(name);
        if (bytes == null) {
            throw new ClassNotFoundException(name);
        }
        return defineClass(name, bytes, 0, bytes.length);
    }
}
