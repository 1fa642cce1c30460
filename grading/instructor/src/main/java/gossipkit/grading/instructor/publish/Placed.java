package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.Subject;

/**
 * A file of a course kit.
 *
 * @param resource where its text stands, among the resources of this package
 * @param path where it goes, with slashes
 */
record Placed(String resource, String path) {

    /** Where the scripts for VPL put what is handed in into a folder of its own. */
    private static final String SUBMISSION = "@submission@\n";

    /**
     * What is in it, for that lab.
     *
     * @throws gossipkit.grading.core.base.GraderFault if it cannot be read
     */
    String text(Lab lab) {
        return Resource.text(Placed.class, resource)
                .replace(SUBMISSION, Resource.text(Placed.class, "vpl/submission.sh"))
                .replace("@java@", Integer.toString(lab.java().number()))
                .replace("@javaAtLeast21@", Integer.toString(Math.max(lab.java().number(), 21)))
                .replace("@lab@", lab.id())
                .replace("@subject@", Subject.Starter.argumentFor(lab));
    }

    /** Whether a text is a program to be started. */
    static boolean isScript(String text) {
        return text.startsWith("#!");
    }
}
