package gossipkit.grading.core.course;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.Resource;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * Reads the course that is on this process's class path, if there is one. Child processes inherit the class path, and
 * so the course. A handout has the course's settings and labs in its jars, but no course folder.
 */
public final class ActiveCourse {

    /** Where a jar has the text of {@code course.yaml}. */
    public static final String SETTINGS = "gossipkit/course.yaml";

    /** Where a handout's jar lists the classes that the course adds to the kit's labs, which share that jar. */
    public static final String ADDED_CLASSES = "META-INF/gossipkit/added-classes.txt";

    static final String INDEX = "META-INF/gossipkit/course.properties";
    // The index lists the paths and hashes that CourseBuild has made for the course.
    // These are its keys, and the prefixes of keys that end with the name of a lab.
    static final String FOLDER = "folder";
    static final String VOCABULARIES = "vocabularies";
    static final String CHECKS = "checks";
    static final String SHARED = "shared";
    static final String REFERENCE = "reference.";
    static final String OWN = "own.";

    private static final Properties ENTRIES = Resource.properties(text(INDEX).orElse(""));
    private static final List<String> ADDED_IN_HANDOUT =
            text(ADDED_CLASSES).orElse("").lines().toList();

    private ActiveCourse() {}

    /** The course folder that the user has named; empty in a handout. */
    public static Optional<CourseFolder> folder() {
        return path(FOLDER).map(CourseFolder::new);
    }

    public static Optional<String> settings() {
        return text(SETTINGS);
    }

    /** The jar with the API types of the course's own labs. */
    public static Optional<Path> vocabularies() {
        return path(VOCABULARIES);
    }

    /** The jar with the course's added checks, and the checks and {@code lab.yaml} of its own labs. */
    public static Optional<Path> checks() {
        return path(CHECKS);
    }

    /** A folder with the reference of an imported lab, or with a reference of the kit whose files the course replaces. */
    public static Optional<Path> reference(String lab) {
        return path(REFERENCE + lab);
    }

    /** Whether the course has files for the reference of that lab of the kit. */
    public static boolean changesReference(String lab) {
        return reference(lab).isPresent() && !owns(lab);
    }

    private static List<Path> classes() {
        return Stream.concat(vocabularies().stream(), checks().stream()).toList();
    }

    /** Whether the course adds checks or has own labs. */
    public static boolean hasSources() {
        return ENTRIES.stringPropertyNames().stream().anyMatch(key -> key.startsWith(hashKey("", true)));
    }

    /** A hash of the course's files that lie outside the packages of its labs; empty if there are none. */
    public static Optional<String> sharedHash() {
        return Optional.ofNullable(ENTRIES.getProperty(SHARED));
    }

    /** Whether the class was compiled from the course's sources. */
    public static boolean has(Class<?> type) {
        return !classes().isEmpty()
                && type.getClassLoader() == ActiveCourse.class.getClassLoader()
                && classes().contains(CodeSources.of(type));
    }

    /** Whether the class of checks is the course's addition to a lab of the kit. */
    public static boolean adds(String lab, Class<?> type) {
        return has(type) && !owns(lab) || ADDED_IN_HANDOUT.contains(type.getName());
    }

    public static boolean owns(String lab) {
        return ENTRIES.containsKey(OWN + lab);
    }

    /** A hash of the sources that the course adds to a lab; empty if it adds none. */
    public static Optional<String> sourceHash(String lab, boolean withHiddenChecks) {
        return Optional.ofNullable(ENTRIES.getProperty(hashKey(lab, withHiddenChecks)));
    }

    static String hashKey(String lab, boolean withHiddenChecks) {
        return (withHiddenChecks ? "all." : "shown.") + lab;
    }

    private static Optional<Path> path(String key) {
        return Optional.ofNullable(ENTRIES.getProperty(key)).map(Path::of);
    }

    private static Optional<String> text(String resource) {
        return Optional.ofNullable(ActiveCourse.class.getResource("/" + resource))
                .map(found -> Resource.text(ActiveCourse.class, "/" + resource));
    }
}
