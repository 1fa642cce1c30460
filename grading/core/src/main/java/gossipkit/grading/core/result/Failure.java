package gossipkit.grading.core.result;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Legible;
import gossipkit.grading.core.base.ShortHashes;
import gossipkit.grading.core.diagram.FailedStep;
import gossipkit.grading.core.lab.Lab;
import gossipkit.tests.RuleBroken;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Why a check did not pass, in words for a learner. All text in it is safe to print.
 *
 * @param rule the id of the rule that is broken, if it is known which
 * @param expected what should have happened, if a rule is broken
 * @param found what happened instead
 * @param about the member whose story explains it, if it is one member's
 * @param todo the TODO that the class threw at, if it did
 * @param place the line of the class that threw, if one did
 * @param calls how many calls the check made in the first try that failed; 0 if that is not known
 * @param state what the member held then, if the lab tells it
 * @param symptom whether the check has marked it as the symptom of a classic mistake
 * @param clause the id of the clause that is broken, or of its rule if it has no clauses. A property of a first page may
 *     cite the statement of another property, by the id of that one
 * @param awkward the unusual values of the run without which it does not fail in this way
 * @param exception the simple name of the exception that the submission threw, if it did
 * @param rows how many rows of the check earn points all the same
 * @param compileError why the test does not compile with the submission, without its place
 * @param statement the source of the statement at which a visible test of an imported lab has failed
 * @param display what reports show in place of {@code found}, which identifies the answer for saved comments
 * @param arguments the counterexample of a property, as in {@code fanout = 1, members = 3}
 * @param step what the diagram of the run marks; empty if the grader has not recorded the calls
 */
public record Failure(
        Optional<String> rule,
        Optional<String> expected,
        String found,
        Optional<String> about,
        Optional<Todo> todo,
        Optional<Place> place,
        int calls,
        Optional<StateTable> state,
        boolean symptom,
        Optional<String> clause,
        List<String> awkward,
        Optional<String> exception,
        int rows,
        Optional<String> compileError,
        Optional<String> statement,
        Optional<Display> display,
        Optional<String> arguments,
        Optional<FailedStep> step) {

    /** What was found: in short, and in lines that keep their white space. */
    public record Display(String summary, String lines) {

        /** Makes the text safe to print. */
        public Display {
            summary = Harmless.block(summary);
            lines = Harmless.block(lines);
        }

        private Display withNote(String note) {
            return new Display(summary + "\n" + note, lines + "\n" + note);
        }
    }

    /** A line of the subject. */
    public record Place(String file, int line) {

        /** Whether that one is in the same file, and at most so many lines away. */
        public boolean isWithin(int lines, Place other) {
            return file.equals(other.file) && Math.abs(line - other.line) <= lines;
        }

        /** {@code GossipProtocol.java:87}. */
        @Override
        public String toString() {
            return file + ":" + line;
        }
    }

    /** Makes the text safe to print, and hashes in it short. */
    public Failure {
        UnaryOperator<String> shortened =
                ShortHashes.collideIn(expected.orElse("") + " " + found) ? UnaryOperator.identity() : ShortHashes::in;
        expected = expected.map(shortened).map(Legible::durations).map(Harmless::block);
        found = Harmless.block(Legible.durations(shortened.apply(found)));
        exception = exception.map(Harmless::block);
        compileError = compileError.map(Harmless::block);
        statement = statement.map(Harmless::block);
        arguments = arguments.map(Harmless::block);
        awkward = awkward.stream().map(Legible::line).map(Harmless::block).toList();
    }

    /** A failure that one text tells completely. */
    public static Failure of(String found) {
        return thrown(found, Optional.empty(), Optional.empty());
    }

    /** The subject threw. */
    public static Failure thrown(String found, Optional<Todo> todo, Optional<Place> place) {
        return of(Optional.empty(), Optional.empty(), found, Optional.empty(), todo, place);
    }

    private static Failure of(
            Optional<String> clause,
            Optional<String> expected,
            String found,
            Optional<String> about,
            Optional<Todo> todo,
            Optional<Place> place) {
        Optional<String> rule = clause.map(RuleBroken::ruleOf);
        return new Failure(
                rule,
                expected,
                found,
                about,
                todo,
                place,
                0,
                Optional.empty(),
                false,
                clause,
                List.of(),
                Optional.empty(),
                0,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** That clause is broken, or that rule. */
    public static Failure ofRule(String clause, String expected, String found, Optional<String> about) {
        return of(Optional.of(clause), Optional.of(expected), found, about, Optional.empty(), Optional.empty());
    }

    /** A guarantee is broken, as those figures show. */
    public static Failure ofGuarantee(String figures, Optional<String> about) {
        return of(Optional.empty(), Optional.empty(), figures, about, Optional.empty(), Optional.empty());
    }

    /** This, as the symptom of a classic mistake. */
    public Failure asSymptom() {
        return with(copy -> copy.symptom = true);
    }

    /** This failure for a learner who is not held to the rules, and so does not know their ids. */
    Failure withoutRule(Lab lab) {
        return with(copy -> {
            copy.rule = Optional.empty();
            copy.clause = clause.filter(lab::isPageProperty);
        });
    }

    /** This, with a sentence added to what was found. */
    public Failure withNote(String note) {
        return with(copy -> copy.found = found + "\n" + note).shownAs(display.map(shown -> shown.withNote(note)));
    }

    /** This, with a clearer form of what was found. */
    public Failure shownAs(Optional<Display> clearer) {
        return with(copy -> copy.display = clearer);
    }

    /** This, caused by an exception with that simple name. */
    public Failure causedBy(String type) {
        return with(copy -> copy.exception = Optional.of(type));
    }

    /** This, found after so many calls. */
    public Failure after(int count) {
        return with(copy -> copy.calls = count);
    }

    /** This, in a run that needs those unusual values. */
    public Failure needing(List<String> values) {
        return with(copy -> copy.awkward = values);
    }

    /** This, with what the member held. */
    public Failure withState(Optional<StateTable> table) {
        return with(copy -> copy.state = table);
    }

    /** This, in a check of which so many rows earn points. */
    public Failure withRows(int count) {
        return with(copy -> copy.rows = count);
    }

    /** This, caused by that compile error. */
    public Failure notCompiled(String error) {
        return with(copy -> copy.compileError = Optional.of(error));
    }

    /** This, with the statement of the test. */
    public Failure withStatement(Optional<String> source) {
        return with(copy -> copy.statement = source);
    }

    /** This, in a try of a property with those arguments. */
    public Failure given(String sample) {
        return with(copy -> copy.arguments = Optional.of(sample));
    }

    /** This, with what the diagram of its run marks. */
    public Failure at(Optional<FailedStep> marked) {
        return with(copy -> copy.step = marked);
    }

    private Failure with(Consumer<Copy> change) {
        Copy copy = new Copy();
        change.accept(copy);
        return new Failure(
                copy.rule,
                expected,
                copy.found,
                about,
                todo,
                place,
                copy.calls,
                copy.state,
                copy.symptom,
                copy.clause,
                copy.awkward,
                copy.exception,
                copy.rows,
                copy.compileError,
                copy.statement,
                copy.display,
                copy.arguments,
                copy.step);
    }

    /** The parts of a failure that are added after it was found. */
    private final class Copy {
        private boolean symptom = symptom();
        private Optional<String> rule = rule();
        private Optional<String> clause = clause();
        private String found = found();
        private Optional<String> exception = exception();
        private int calls = calls();
        private List<String> awkward = awkward();
        private Optional<StateTable> state = state();
        private int rows = rows();
        private Optional<String> compileError = compileError();
        private Optional<String> statement = statement();
        private Optional<Display> display = display();
        private Optional<String> arguments = arguments();
        private Optional<FailedStep> step = step();
    }
}
