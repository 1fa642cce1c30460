package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.submission.SubjectSources;

/**
 * All that decides a report, but for the submission's name: what has the same key has the same grade.
 *
 * @param sources the hash of the sources
 * @param suite the hash of the checks, and of what runs them
 * @param seed what all randomness comes from; of a hidden one, only the fingerprint
 * @param isolation where the submission runs, as on the command line
 */
public record GradeKey(String sources, String suite, Seed seed, String isolation) {

    /** Keys are written to files and databases: none ever holds a secret. */
    public GradeKey {
        seed = seed.withoutSecret();
    }

    /** The hash of what would be compiled; the kind of line ends makes no difference to anything. */
    public static String hash(SubjectSources sources) {
        Sha256 hash = new Sha256();
        sources.files().forEach((name, text) -> hash.addPart(name).addPart(text.replace("\r\n", "\n")));
        return hash.hex();
    }

    /** The name of a file for it. */
    public String fileName() {
        return sources + "-" + suite.substring(0, 16) + "-" + seed + "-" + isolation + ".json";
    }

    /** Whether the file with that name holds a grade by the same suite. */
    boolean hasSuiteOf(String fileName) {
        return fileName.contains("-" + suite.substring(0, 16) + "-");
    }

    /** What such a name has in common with the names that other versions of the kit give the same grade. */
    static String withoutSuite(String fileName) {
        return fileName.replaceFirst("-[0-9a-f]{16}-", "-");
    }
}
