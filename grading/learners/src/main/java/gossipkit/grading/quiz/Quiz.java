package gossipkit.grading.quiz;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import java.nio.file.Files;
import java.nio.file.Path;

/** The files of one lab's quiz. */
public record Quiz(KitFolder kit, Lab lab) {

    /** Whether the kit has this quiz. */
    public boolean exists() {
        return Files.exists(page());
    }

    /** The questions. */
    public Path page() {
        return kit.instructions(lab).resolve("QUIZ.md");
    }

    /** Where learners write their answers. */
    public Path sheet() {
        return kit.instructions(lab).resolve("quiz.txt");
    }

    /** The explained answers that learners have: to all questions, or to the first ones. */
    public Path learnersKey() {
        return kit.instructions(lab).resolve("quiz-answers.json");
    }

    /** The answers to the remaining questions, if there are any. A handout has no such file. */
    public Path instructorsKey() {
        String prefix = lab.id().equals(Labs.FLAGSHIP) ? "" : lab + "-";
        return kit.rootOf(lab).resolve("solution/" + prefix + "quiz-answers.json");
    }
}
