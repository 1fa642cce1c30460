package gossipkit.grading.quiz;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import java.nio.file.Files;
import java.nio.file.Path;

/** The paths of the files of one lab's quiz: the questions, the answer sheet and the answer keys. */
public record QuizFiles(KitFolder kit, Lab lab) {

    public boolean exists() {
        return Files.exists(page());
    }

    public Path page() {
        return kit.instructions(lab).resolve("QUIZ.md");
    }

    public Path sheet() {
        return kit.instructions(lab).resolve("quiz.txt");
    }

    /** The answer key that learners get. It explains all questions, or only the first ones. */
    public Path learnersKey() {
        return kit.instructions(lab).resolve("quiz-answers.json");
    }

    /** The answers to the remaining questions, if there are any. A handout has no such file. */
    public Path instructorsKey() {
        String prefix = lab.id().equals(Labs.FLAGSHIP) ? "" : lab + "-";
        return kit.rootOf(lab).resolve("solution/" + prefix + "quiz-answers.json");
    }
}
