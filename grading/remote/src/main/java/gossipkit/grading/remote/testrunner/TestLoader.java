package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.host.ForbiddenCall;
import gossipkit.grading.remote.host.SubmissionScope;
import java.io.File;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Defines the tests for one run, so that no run sees the static fields of another. In an imported lab it defines the
 * submission too: only classes of one loader can use each other's package-private members.
 */
public final class TestLoader extends ClassLoader implements SubmissionScope {

    static {
        registerAsParallelCapable();
    }

    private final Map<String, byte[]> tests;

    private final LinkedClasses subject;
    private final Optional<Path> resources;
    private final boolean traced;
    private volatile boolean hasTestClassWithJdkEquality;

    /** Makes a loader for those class files of tests, by binary name. Their resources are the files of a folder. */
    public TestLoader(Map<String, byte[]> tests, LinkedClasses subject, Optional<Path> resources) {
        this(tests, subject, resources, TestLoader.class.getClassLoader(), false);
    }

    TestLoader(
            Map<String, byte[]> tests,
            LinkedClasses subject,
            Optional<Path> resources,
            ClassLoader libraries,
            boolean traced) {
        super(libraries);
        this.tests = tests;
        this.subject = subject;
        this.resources = resources;
        this.traced = traced;
        // As under Maven, and in editors.
        setDefaultAssertionStatus(true);
    }

    @Override
    public boolean isOfSubmission(String name) {
        return subject.classes().containsKey(name);
    }

    /** Whether a class defined so far, other than an enum, has the JDK's equality, as a test's own list does. */
    boolean hasTestClassWithJdkEquality() {
        return hasTestClassWithJdkEquality;
    }

    boolean isWrittenByLearner(String name) {
        return isOfSubmission(name) && !subject.given().contains(name.replaceFirst("\\$.*", ""));
    }

    /** A recorded sequence also needs the calls that make objects of the given classes. */
    private boolean isTraced(String name) {
        return traced && (CallTrace.isRecording() ? isOfSubmission(name) : isWrittenByLearner(name));
    }

    @Override
    public void reachedForbidden(String message) {
        CallMeter.stop(new ForbiddenCall(message));
    }

    @Override
    public boolean hasThreads() {
        return !TestThreads.others().isEmpty();
    }

    /** A resource is also found by its file name alone, since a project need not keep it in the folder of its package. */
    @Override
    protected URL findResource(String name) {
        Optional<File> file = resources.stream()
                .flatMap(folder -> Stream.of(name, name.substring(name.lastIndexOf('/') + 1))
                        .map(path ->
                                new File(new File(folder.toFile(), path).toURI().normalize())))
                .filter(File::exists)
                .findFirst();
        try {
            return file.isEmpty() ? null : file.get().toURI().toURL();
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public InputStream getResourceAsStream(String name) {
        return hasData(name) ? DataFileClass.open(tests.get(name)) : super.getResourceAsStream(name);
    }

    boolean hasData(String name) {
        return DataFileClass.isNamed(name) && defines(name);
    }

    /** Whether the class with that binary name is one of the tests. */
    public boolean defines(String name) {
        return tests.containsKey(name);
    }

    /** The gate has checked these class files, so no class of the same name on the class path may replace one. */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        byte[] bytes = tests.getOrDefault(name, subject.classes().get(name));
        if (bytes == null && subject.required().contains(name)) {
            CallMeter.stop(NotCompiled.reached("your code has no class " + name));
            throw new ClassNotFoundException(name);
        } else if (bytes == null) {
            return getParent().loadClass(name);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            if (known != null) {
                return known;
            }
            byte[] code = isTraced(name) ? TracedClass.of(bytes) : bytes;
            Class<?> type = defineClass(name, code, 0, code.length);
            if (!Enum.class.isAssignableFrom(type) && EqualsGuard.hasEqualityOfJdk(type)) {
                hasTestClassWithJdkEquality = true;
            }
            return type;
        }
    }
}
