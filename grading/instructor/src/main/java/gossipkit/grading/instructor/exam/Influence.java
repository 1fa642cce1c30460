package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.submission.LoadedSubject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What the conditions of a submission have to do with one answer. Each was turned round to find out.
 *
 * @param turns those that change it
 * @param unreached the lines of which no condition is evaluated
 */
record Influence(List<Turn> turns, List<SourceLine> unreached) {

    /** With a condition in that line turned round, this is the answer. */
    record Turn(SourceLine line, String answer) {}

    static Influence of(Situation situation, LoadedSubject subject, Conditions conditions, String answer) {
        List<Turn> turns = new ArrayList<>();
        List<SourceLine> unreached = new ArrayList<>();
        conditions.byLine().forEach((line, numbers) -> {
            List<Integer> reached = numbers.stream()
                    .filter(number -> situation.reaches(subject, number, answer))
                    .toList();
            if (reached.isEmpty()) {
                unreached.add(line);
            }
            reached.stream()
                    .flatMap(number -> situation.turned(subject, number).stream())
                    .filter(other -> !other.equals(answer))
                    .forEach(other -> turns.add(new Turn(line, Harmless.block(other))));
        });
        return new Influence(turns, unreached);
    }

    /**
     * The turn to ask about: in a line that is not asked about yet; if possible, one that makes the mistake of a
     * mutant; and with the smallest effect, since many can switch everything off.
     */
    Optional<Turn> mostTelling(String truth, List<Question.Answer> answers, List<Question> earlier) {
        return turns.stream()
                .min(Comparator.comparing((Turn turn) -> earlier.stream()
                                .anyMatch(asked -> asked.deciding().equals(turn.line)))
                        .thenComparing(turn -> answers.stream()
                                .noneMatch(answer -> answer.text().equals(turn.answer)))
                        .thenComparing(turn -> Math.abs(turn.answer.length() - truth.length())));
    }
}
