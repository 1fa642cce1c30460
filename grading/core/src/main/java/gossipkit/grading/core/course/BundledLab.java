package gossipkit.grading.core.course;

import gossipkit.grading.core.base.JavaRelease;
import java.util.ServiceLoader;
import java.util.SortedMap;

/** An imported lab of a course. It is built into a jar of its own, with its hidden checks. */
public interface BundledLab {

    /** The service that reads such a lab, so that a course does not depend on the code for imported labs. */
    interface Reader {
        BundledLab read(CourseFolder course, String lab);
    }

    static BundledLab read(CourseFolder course, String lab) {
        return ServiceLoader.load(Reader.class, Reader.class.getClassLoader())
                .findFirst()
                .orElseThrow()
                .read(course, lab);
    }

    /** The text of its {@code lab.yaml}. */
    String card();

    /** The sources of its reference, by the names that mutants use. */
    SortedMap<String, String> reference();

    /** A hash of the files that decide its grades, without {@code lab.yaml}. */
    String hash(boolean withHiddenChecks);

    /**
     * Compiles the lab, and returns the entries of its jar.
     *
     * @throws gossipkit.grading.core.base.UsageError with the file and the line of the first mistake
     */
    SortedMap<String, byte[]> build(JavaRelease release);
}
