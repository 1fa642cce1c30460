package gossipkit.grading.instructor.cohort;

import gossipkit.grading.core.diagram.Diagram;
import gossipkit.grading.core.diagram.DiagramRow;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.Message;
import gossipkit.grading.core.result.Outcome;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * How a rule was broken, once, by nobody in particular.
 *
 * @param check the id of the check that noticed
 * @param message what was expected and found
 * @param found only what was found, in a line
 * @param run what happened, if there is a run; drawn only when somebody reads it, since few examples are kept
 * @param ofThatRule whether it was this rule that was broken, and not another that the same check looks at
 */
public record Example(String check, String message, String found, Optional<Diagram> run, boolean ofThatRule) {

    /** The less there is to read, the better; then any order that does not depend on who was graded first. */
    static final Comparator<Example> SMALLEST_FIRST = Comparator.comparing((Example example) -> !example.ofThatRule)
            .thenComparing(example -> example.run.isEmpty())
            .thenComparing(example -> example.run.map(Diagram::height).orElse(0))
            .thenComparing(example -> example.message.length())
            .thenComparing(Example::check)
            .thenComparing(Example::message)
            .thenComparing(example -> example.run.map(Diagram::toString).orElse(""));

    /** Of whatever rule. It names no classic mistake, which others who fail the same check need not make. */
    static Example of(CheckReport failure) {
        return new Example(
                failure.id(), message(failure), found(failure), run(failure), failure.outcome() == Outcome.FAILED);
    }

    static Example ofClassicMistake(CheckReport failure) {
        return new Example(failure.id(), failure.message().orElseThrow().text(), found(failure), run(failure), true);
    }

    static Example of(CheckReport failure, Rule rule) {
        boolean ofThatRule = failure.outcome() == Outcome.FAILED
                && (failure.id().equals(rule.id())
                        || failure.message()
                                .flatMap(Message::rule)
                                .filter(rule::equals)
                                .isPresent());
        return new Example(failure.id(), message(failure), found(failure), run(failure), ofThatRule);
    }

    Example masked(UnaryOperator<String> mask) {
        return new Example(
                check, mask.apply(message), mask.apply(found), run.map(diagram -> masked(diagram, mask)), ofThatRule);
    }

    private static Diagram masked(Diagram run, UnaryOperator<String> mask) {
        List<DiagramRow> rows = run.rows().stream()
                .map(row -> new DiagramRow(
                        row.leftOutBefore(),
                        row.at(),
                        row.column(),
                        row.mark(),
                        row.arrow(),
                        row.down(),
                        mask.apply(row.textWithTimers()),
                        row.lastCall(),
                        Optional.empty()))
                .toList();
        return new Diagram(run.header(), run.unit(), run.members(), run.notes(), rows, run.rowsInAll(), List.of());
    }

    /** The run as text, if there is one. */
    public Optional<String> diagram() {
        return run.map(Diagram::text);
    }

    /** What was printed, and the names of the fields, may tell who the author is. */
    private static Optional<Diagram> run(CheckReport failure) {
        return failure.diagram().map(Diagram::withoutPrinted).map(Diagram::withoutFields);
    }

    private static String found(CheckReport failure) {
        String found = failure.outcome() == Outcome.FAILED
                ? failure.message().map(Message::found).orElse("")
                : message(failure);
        return found.lines().findFirst().orElse("");
    }

    /** What was thrown are the author's own words, and may tell who that is. */
    private static String message(CheckReport failure) {
        return switch (failure.outcome()) {
            case FAILED ->
                failure.message().map(told -> told.ofRuleAlone().text()).orElse("");
            case CRASHED -> "the submission threw an exception";
            case TIMED_OUT -> "the submission did not return in time";
            default -> "the check did not run to its end";
        };
    }
}
