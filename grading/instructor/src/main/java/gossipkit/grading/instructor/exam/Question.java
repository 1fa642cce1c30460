package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.diagram.Diagram;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.tests.viva.Stage;
import java.util.List;
import java.util.Optional;

/**
 * A question in two parts. What a right class does may follow from the rules; where it decides so follows only from its
 * code. So only both answers together earn the point. All text is safe to print.
 *
 * @param text the situation and the question
 * @param situation the run without the answer
 * @param answers what the submission does, and what three mutants do
 * @param lines the one that decides it, and three whose conditions are not evaluated
 * @param deciding that one
 * @param otherwise what the submission would do if a condition there came out the other way
 */
public record Question(
        String text,
        Diagram situation,
        List<Answer> answers,
        List<SourceLine> lines,
        SourceLine deciding,
        String otherwise) {

    /** The second part. */
    public static final String WHERE =
            "Which line of your code decides it? The conditions in the other three are not evaluated in this time.";

    /** How many choices each part has. */
    static final int CHOICES = 4;

    /**
     * What a class does.
     *
     * @param run the whole run of that class
     * @param mutant which class; empty for the submission
     */
    public record Answer(String text, Diagram run, Optional<KnownMutant> mutant) {
        static Answer of(Stage stage, Optional<KnownMutant> mutant) {
            return new Answer(
                    Harmless.block(stage.answer()),
                    Diagram.of(stage.story(), Optional.empty()).orElseThrow(),
                    mutant);
        }

        boolean differsFrom(Answer other) {
            return !text.equals(other.text) && !run.text().equals(other.run.text());
        }
    }

    /** {@code a} to {@code d}. */
    public String letter(Answer answer) {
        return Character.toString('a' + answers.indexOf(answer));
    }

    /** {@code w} to {@code z}. */
    public String letter(SourceLine line) {
        return Character.toString('w' + lines.indexOf(line));
    }

    /** What the submission does. */
    Answer truth() {
        return answers.stream()
                .filter(answer -> answer.mutant.isEmpty())
                .findFirst()
                .orElseThrow();
    }

    /** Both right letters: {@code b x}. */
    String key() {
        return letter(truth()) + " " + letter(deciding);
    }
}
