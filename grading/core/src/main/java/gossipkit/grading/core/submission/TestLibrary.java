package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Project;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/** The libraries that tests are written with. Their classes are named in strings, as a grader may lack some. */
public enum TestLibrary {
    /** JUnit Jupiter and jqwik, which every process with tests gets: the empty pattern matches any code. */
    PLATFORM(
            List.of(""),
            "org.junit.jupiter.api.Test",
            "org.junit.jupiter.params.ParameterizedTest",
            "org.junit.jupiter.engine.JupiterTestEngine",
            "org.junit.platform.commons.annotation.Testable",
            "org.junit.platform.engine.TestEngine",
            "org.junit.platform.launcher.Launcher",
            "org.opentest4j.AssertionFailedError",
            "org.apiguardian.api.API",
            "net.jqwik.api.Property",
            "net.jqwik.engine.JqwikTestEngine"),
    /** Includes Byte Buddy. Mockito needs it too, since Mockito's own copy may be too old for the running Java. */
    ASSERTJ(List.of("org/assertj/", "org/mockito/"), "org.assertj.core.api.Assertions", "net.bytebuddy.ByteBuddy"),
    /** Includes Hamcrest, which JUnit 4 needs. Truth needs both. */
    JUNIT_4(
            List.of("org/junit/(?!jupiter|platform)", "junit/framework/", "org/hamcrest/", "com/google/common/"),
            "org.junit.Test",
            "org.junit.vintage.engine.VintageTestEngine",
            "org.hamcrest.Matcher"),
    /** The in-memory file system for a check's files. */
    JIMFS(
            List.of("com/google/common/jimfs/"),
            "com.google.common.jimfs.Jimfs",
            "com.google.common.base.Optional",
            "com.google.common.util.concurrent.internal.InternalFutures"),
    TRUTH(
            List.of("com/google/common/"),
            "com.google.common.truth.Truth",
            "com.google.common.base.Optional",
            "com.google.common.util.concurrent.internal.InternalFutures");

    /** What learners write their own tests with. The handout of a project has AssertJ only if the lab offers it. */
    public static final List<TestLibrary> OF_LEARNERS =
            TestLibrary.class.getResource("/org/assertj/core/api/Assertions.class") == null
                    ? List.of(PLATFORM)
                    : List.of(PLATFORM, ASSERTJ);

    /** The kit bundles these packages completely. A lab must bring any extensions of AssertJ and jqwik itself. */
    private static final String KIT_PACKAGES = "org/(junit|hamcrest)|com/google/common/truth";

    private static final Pattern TEST_IMPORT = Pattern.compile(
            "(" + KIT_PACKAGES
                    + "|junit/(framework|extensions|runner|textui)|org/(assertj|mockito)|net/jqwik|de/tum/in/test)(/[\\w/*]+)?|junit/\\*");
    private static final Pattern UNGATED_NAME = Pattern.compile(
            "(org.(junit|hamcrest|assertj|mockito|objenesis|opentest4j|apiguardian|objectweb)|net.(jqwik|bytebuddy)"
                    + "|junit.(framework|extensions|runner|textui)|com.google.common.(truth|jimfs))(\\..*)?");
    private static final Map<TestLibrary, String> IN_BUILD_FILES = Map.of(
            ASSERTJ, "assertj|mockito|spring-boot-starter-test",
            JUNIT_4, "[>'\"]junit[<:'\"]|vintage|hamcrest|google.truth|spring-boot-starter-test",
            TRUTH, "google.truth");
    private static final Pattern BUNDLED_JAR_ENTRY = Pattern.compile(
            "(" + KIT_PACKAGES + "|junit|org/(assertj/core|opentest4j|apiguardian)|net/jqwik/(api|engine))/.*");

    /**
     * The Maven group of each artifact that a pom must name; the other jars are transitive. The JUnit Platform is named
     * because jqwik would bring an older version, with which Jupiter does not start, and Byte Buddy because a
     * lab's Mockito may.
     */
    public static final Map<String, String> MAVEN_GROUPS = Map.ofEntries(
            Map.entry("junit-jupiter-params", "org.junit.jupiter"),
            Map.entry("junit-jupiter-engine", "org.junit.jupiter"),
            Map.entry("junit-platform-commons", "org.junit.platform"),
            Map.entry("junit-platform-engine", "org.junit.platform"),
            Map.entry("junit-vintage-engine", "org.junit.vintage"),
            Map.entry("jqwik-api", "net.jqwik"),
            Map.entry("jqwik-engine", "net.jqwik"),
            Map.entry("assertj-core", "org.assertj"),
            Map.entry("hamcrest", "org.hamcrest"),
            Map.entry("truth", "com.google.truth"),
            Map.entry("byte-buddy", "net.bytebuddy"));

    private final Pattern neededByPattern;
    private final List<String> classOfEachJar;

    /**
     * @param neededBy patterns of package paths: code that mentions one needs this library
     * @param classOfEachJar the name of one class in each of its jars, by which the jar is found
     */
    TestLibrary(List<String> neededBy, String... classOfEachJar) {
        this.neededByPattern = Pattern.compile(String.join("|", neededBy));
        this.classOfEachJar = List.of(classOfEachJar);
    }

    /** Whether a name such as {@code org.junit.*} is of a test library: one of these, Mockito or TUM's Ares. */
    public static boolean isTestImport(String qualifiedName) {
        return TEST_IMPORT.matcher(qualifiedName.replace('.', '/')).matches();
    }

    /** Whether the kit's own test libraries replace that entry of a jar. */
    public static boolean provides(String entry) {
        return BUNDLED_JAR_ENTRY.matcher(entry).matches();
    }

    /** Whether that package or class belongs to a library that runs outside the gate. */
    public static boolean owns(String name) {
        return UNGATED_NAME.matcher(name).matches();
    }

    /** The names of the libraries that the text of a Maven or Gradle file may declare. */
    public static Stream<String> offeredBy(String buildFile) {
        return IN_BUILD_FILES.keySet().stream()
                .filter(library -> Pattern.compile(IN_BUILD_FILES.get(library))
                        .matcher(buildFile)
                        .find())
                .map(TestLibrary::name)
                .sorted();
    }

    /** The libraries of a lab's checks, and those that its build offers to learners. */
    public static List<TestLibrary> offeredIn(Lab lab) {
        Stream<String> offered = lab.project().index(Project.OFFERED_LIBRARIES, false).orElse(List.of()).stream();
        return Stream.concat(of(lab).stream(), offered.map(TestLibrary::valueOf))
                .distinct()
                .toList();
    }

    /** The libraries that the checks of an imported lab need; all of them until it is built. */
    public static List<TestLibrary> of(Lab lab) {
        return lab.project()
                .index(Project.TEST_LIBRARIES, false)
                .map(names -> names.stream().map(TestLibrary::valueOf).toList())
                .orElse(List.of(values()));
    }

    /** What learners may write their own tests with in any of those labs. */
    public static List<TestLibrary> ofLearners(List<Lab> labs) {
        return Stream.concat(OF_LEARNERS.stream(), labs.stream().flatMap(lab -> offeredIn(lab).stream()))
                .distinct()
                .toList();
    }

    /** The names of the libraries that the contents of these files need. */
    public static List<String> usedBy(List<byte[]> files) {
        return Stream.of(values())
                .filter(library -> files.stream()
                        .map(bytes -> new String(bytes, StandardCharsets.ISO_8859_1).replace('.', '/'))
                        .anyMatch(library.neededByPattern.asPredicate()))
                .map(TestLibrary::name)
                .toList();
    }

    public static List<Path> jars(Collection<TestLibrary> libraries) {
        return libraries.stream()
                .flatMap(library -> library.classOfEachJar.stream())
                .map(name -> CodeSources.of(ReflectionSupport.tryToLoadClass(name, TestLibrary.class.getClassLoader())
                        .getOrThrow(missing -> new GraderFault("the kit lacks the library with " + name, missing))))
                .distinct()
                .toList();
    }
}
