package gossipkit.grading.core.result;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Clause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Chooses the hints for a failure by what went wrong, and only then by the check that saw it. */
final class HintSelector {

    private static final List<String> EXCEPTION_HINTS = List.of(
            "Your code threw an exception. Which variable has a value at that line that your code did not expect?",
            "Follow the run call by call, and write down what your fields hold before the last call.",
            "Replay the run with a println before the place that throws: the diagram shows what each call prints.");

    private static final List<String> TIMEOUT_HINTS = List.of(
            "Which loop, recursion or wait of your code may not end, or may take very long, for this input?",
            "Check the condition of each loop for an empty collection, for a single element, and for a huge number.",
            "Each round of a loop must bring it nearer to its end. Never count up to a number that an input chooses.");

    private HintSelector() {}

    /** The hints, from a question to nearly the answer. None if the check passed, did not run or stopped at a TODO. */
    static List<String> of(CheckInfo check, Outcome outcome, Optional<Failure> failure) {
        if (outcome == Outcome.PASSED
                || outcome == Outcome.NOT_RUN
                || failure.flatMap(Failure::todo).isPresent()) {
            return List.of();
        }
        Optional<String> exception =
                failure.filter(_ -> outcome == Outcome.CRASHED).flatMap(Failure::exception);
        List<String> ofException = exception.map(ExceptionHints::of).orElse(List.of());
        if (check.lab().statement(check.id()).isPresent()) {
            // The hints of a first page are about a wrong result, so they would mislead after an exception.
            if (exception.isEmpty() && outcome != Outcome.TIMED_OUT) {
                return ofStatement(check, failure);
            }
        } else if (hasOwnSeries(check, outcome)) {
            return ofException.isEmpty() ? check.hints() : appendToFirst(check.hints(), ofException.get(0));
        }
        if (!ofException.isEmpty()) {
            return ofException;
        }
        return switch (outcome) {
            case CRASHED -> failure.flatMap(Failure::place).isPresent() ? EXCEPTION_HINTS : List.of();
            case TIMED_OUT -> TIMEOUT_HINTS;
            default ->
                failure.flatMap(Failure::clause)
                        .flatMap(check.lab()::clause)
                        .map(clause -> withHintOfExample(clause, check))
                        .orElse(check.hints());
        };
    }

    private static List<String> ofStatement(CheckInfo check, Optional<Failure> failure) {
        return failure.map(found -> Message.statementOf(check.lab(), check.id(), found)
                        .map(Clause::hints)
                        .orElse(List.of()))
                .orElse(check.hints());
    }

    /** A check's own series of hints replaces those of a clause, except for guarantees and timeouts. */
    private static boolean hasOwnSeries(CheckInfo check, Outcome outcome) {
        return check.hints().size() > 1 && !check.isGuarantee() && outcome != Outcome.TIMED_OUT;
    }

    /** An example test may have one hint about its special case, which is appended to the clause's first hint. */
    private static List<String> withHintOfExample(Clause clause, CheckInfo check) {
        return check.hints().size() == 1
                ? appendToFirst(clause.hints(), check.hints().get(0))
                : clause.hints();
    }

    private static List<String> appendToFirst(List<String> original, String addition) {
        List<String> hints = new ArrayList<>(original);
        if (!hints.isEmpty()) {
            hints.set(0, hints.get(0) + " " + addition);
        }
        return List.copyOf(hints);
    }
}
