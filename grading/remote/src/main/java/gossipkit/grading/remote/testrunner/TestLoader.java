package gossipkit.grading.remote.testrunner;

import java.util.Map;

/** Defines the tests for one run, so that no run sees the static fields of another. */
final class TestLoader extends ClassLoader {

    static {
        registerAsParallelCapable();
    }

    private final Map<String, byte[]> tests;

    /** @param tests class files by binary name */
    TestLoader(Map<String, byte[]> tests) {
        super(TestLoader.class.getClassLoader());
        this.tests = tests;
        // As under Maven, and in editors.
        setDefaultAssertionStatus(true);
    }

    boolean defines(String name) {
        return tests.containsKey(name);
    }

    /** The gate has checked these class files, so no class of the same name on the class path may replace one. */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        byte[] bytes = tests.get(name);
        if (bytes == null) {
            return getParent().loadClass(name);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            return known != null ? known : defineClass(name, bytes, 0, bytes.length);
        }
    }
}
