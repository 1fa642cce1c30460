package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.LabName;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subject;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file of a course kit.
 *
 * @param resource where its text stands, among the resources of this package
 * @param path where it goes, with slashes
 */
record Placed(String resource, String path) {

    /** Where the scripts for VPL put what is handed in into a folder of its own. */
    private static final String SUBMISSION = "@submission@\n";

    /** A job also has to fetch Java. */
    private static final long MINUTES_MIN = 30;

    /** The Java release, the labs and the timeout in a written file. */
    private static final Pattern FILLED_IN =
            Pattern.compile("(?<=java-version: |temurin:|\"java\": \")\\d+|(?<=kit grade |gossipkit/exercise/)"
                    + LabName.REGEX + "|(?<=labs=\"|only=\")[a-z0-9 -]+" + "|\\d+(?=( minutes)? # set by)");

    /** A workflow states a checksum of all its other text, so that an edit of a filled-in value shows too. */
    private static final Pattern OWN_CHECKSUM = Pattern.compile("(?<=Checksum: )\\S+");

    private static final int OWN_CHECKSUM_CHARS = 12;

    private static final Pattern ONLY = Pattern.compile("(?<=only=\")" + LabName.REGEX);

    /**
     * What is in it, for that lab.
     *
     * @throws gossipkit.grading.core.base.GraderFault if it cannot be read
     */
    String text(Lab lab) {
        return text(lab, GradedLabs.of(lab));
    }

    String text(Lab lab, GradedLabs all) {
        String filled = Resource.text(Placed.class, resource)
                .replace(SUBMISSION, Resource.text(Placed.class, "vpl/submission.sh"))
                .replace("@minutes@", Long.toString(Math.max(MINUTES_MIN, all.minutes())))
                .replace("@only@", all.only().orElse(""))
                .replace("@java@", Integer.toString(JavaRelease.DEFAULT.number()))
                .replace("@lab@", lab.id())
                .replace("@subject@", Subject.Starter.argumentFor(lab));
        return filled.replace("@checksum@", ownChecksum(filled));
    }

    /** Whether a release of the kit wrote that file, for any lab, and nobody has edited it. */
    static boolean recognises(Path file) {
        return matchesOwnChecksum(file)
                || Resource.text(Placed.class, "checksums.txt").contains(checksum(TextFile.read(file)));
    }

    static boolean matchesOwnChecksum(Path file) {
        String text = TextFile.read(file);
        Matcher stated = OWN_CHECKSUM.matcher(text);
        return stated.find() && stated.group().equals(ownChecksum(text));
    }

    private static String ownChecksum(String text) {
        String rest = OWN_CHECKSUM.matcher(text.replace("\r", "")).replaceFirst("");
        return new Sha256().add(rest).hex().substring(0, OWN_CHECKSUM_CHARS);
    }

    /** The lab to which a written workflow is limited, if any. */
    static Optional<String> onlyLabOf(Path workflow) {
        return ONLY.matcher(TextFile.read(workflow)).results().findFirst().map(MatchResult::group);
    }

    static String checksum(String text) {
        return new Sha256()
                .add(FILLED_IN.matcher(text.replace("\r", "")).replaceAll(""))
                .hex();
    }

    /** Whether a text is a program to be started. */
    static boolean isScript(String text) {
        return text.startsWith("#!");
    }
}
