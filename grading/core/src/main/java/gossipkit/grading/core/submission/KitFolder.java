package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The repository that holds the kit.
 *
 * @param root the folder with {@code exercise} and {@code grading} in it
 */
public record KitFolder(Path root) {

    /** The system property by which the launcher script names the root. */
    public static final String HOME = "gossipkit.home";

    /**
     * The folder that the launcher names, or else the nearest one around the working directory.
     *
     * @throws UsageError if neither is a kit
     */
    public static KitFolder find() {
        String home = System.getProperty(HOME);
        return home != null ? at(Path.of(home)) : around(Path.of("").toAbsolutePath());
    }

    /**
     * The nearest kit at or above that folder.
     *
     * @throws UsageError if there is none
     */
    static KitFolder around(Path start) {
        for (Path folder = start; folder != null; folder = folder.getParent()) {
            if (isKit(folder)) {
                return new KitFolder(folder);
            }
        }
        throw new UsageError(start + " is not inside the kit: no folder around it holds exercise/ and grading/");
    }

    private static KitFolder at(Path root) {
        if (!isKit(root)) {
            throw new UsageError(HOME + "=" + root + " is not the kit: that folder must hold exercise/ and grading/");
        }
        return new KitFolder(root.toAbsolutePath().normalize());
    }

    private static boolean isKit(Path folder) {
        return Files.isDirectory(folder.resolve("exercise")) && Files.isDirectory(folder.resolve("grading"));
    }

    /** Where the learner's class of that lab lives, below the root. */
    static String placeOf(Lab lab) {
        return "exercise/src/main/java/gossipkit/exercise/" + lab;
    }

    /** Where the learner's class of that lab lives. */
    public Path exercise(Lab lab) {
        return root.resolve(placeOf(lab));
    }

    /** The folder of what is written for learners of that lab. */
    public Path instructions(Lab lab) {
        return root.resolve("exercise/" + lab);
    }

    /** Where the reference lives; a learners' kit has no such folder. */
    public Path solution(Lab lab) {
        return root.resolve("solution/src/main/java/gossipkit/solution/" + lab);
    }

    /** Whether it was handed out to learners: there is no reference in it. */
    public boolean isLearners() {
        return !Files.isDirectory(root.resolve("solution"));
    }

    /** Where learners keep their own tests. */
    public Path ownTests() {
        return root.resolve("exercise/src/test/java/gossipkit/exercise/swim");
    }

    /** Right implementations unlike the reference, a folder each; a learners' kit has none. */
    public Path variants(Lab lab) {
        return root.resolve("mutants/variants/" + lab);
    }

    /** Implementations that take no effort, a folder each, the emptiest first; a learners' kit has none. */
    public Path trivial(Lab lab) {
        return root.resolve("mutants/trivial/" + lab);
    }

    /** How many of the kit's checks kill each mutant; a learners' kit has no such file. */
    public Path kills() {
        return root.resolve("mutants/kills.txt");
    }

    /** Where the mutants' diffs are; a learners' kit has none. */
    public Path diffs(Lab lab) {
        return root.resolve("mutants/src/main/resources/gossipkit/mutants/" + lab);
    }

    /** The bugs of a hunt; a learners' kit has no such file. */
    public Path bugs(Lab lab) {
        return root.resolve("mutants/hunt/" + lab + ".yaml");
    }

    /** Where mutants are written. */
    public Path mutantDrafts() {
        return root.resolve("mutants/drafts");
    }

    /** The page of the quiz. */
    public Path quiz() {
        return root.resolve("exercise/swim/QUIZ.md");
    }

    /** The page of what is said of gossip in numbers. */
    public Path numbers() {
        return root.resolve("exercise/swim/NUMBERS.md");
    }

    /** Where learners write their answers to it. */
    public Path quizAnswers() {
        return root.resolve("exercise/swim/quiz.txt");
    }

    /** The right answers to the first questions, explained: learners have them too. */
    public Path quizSample() {
        return root.resolve("exercise/swim/quiz-answers.json");
    }

    /** Those to the others; a learners' kit has no such file. */
    public Path quizKey() {
        return root.resolve("solution/quiz-answers.json");
    }
}
