package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.FileSelection;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.report.html.Page;
import gossipkit.grading.report.html.Templates;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The questions for the author of one submission.
 *
 * @param name the submission's, safe to print
 * @param files which of its files the questions are about, if there was a choice
 */
public record Viva(String name, List<Question> questions, Optional<FileSelection> files) {

    /** How many there are: a minute for each. */
    public static final int QUESTIONS = 5;

    /** So many right ones pass. Who knows what the class does, but guesses the lines, passes once in 64 times. */
    public static final int PASS_MARK = 4;

    /** What learners are told first. */
    public static final String TASK = "These questions are about your submission. It runs as node1.\n"
            + "Say what it really does, even if that is wrong. A question counts if both of its parts are correct.";

    /** Makes the name safe to print. */
    public Viva {
        name = Harmless.line(name, Harmless.CHARS_MAX);
    }

    /** Tells which questions a file of answers belongs to. It is made only of what learners see. */
    public String code() {
        return new Sha256()
                .addPart(name)
                .addPart(VivaText.questions(this))
                .hex()
                .substring(0, 12);
    }

    /** The page for the learner; it does not know the right answers. */
    public String html() {
        return Templates.fill("viva/viva.jte", this);
    }

    /** What the layout needs to know. */
    public Page page() {
        return Page.of("Viva - " + name).withStyle("viva.css").withScript("viva.js");
    }

    /** A sentence for each question that does not count. */
    public List<String> mistakes(Reply reply) {
        return IntStream.rangeClosed(1, questions.size())
                .filter(number ->
                        !reply.to(number).equals(questions.get(number - 1).key()))
                .mapToObj(number -> "question " + number + ": " + reply.to(number) + " instead of "
                        + questions.get(number - 1).key())
                .toList();
    }
}
