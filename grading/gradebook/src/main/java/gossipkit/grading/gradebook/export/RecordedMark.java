package gossipkit.grading.gradebook.export;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.gradebook.export.ScoreInputs.Input;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.report.marking.Mark;
import java.util.Map;
import java.util.TreeMap;

/**
 * One learner's result in one batch run, as {@link MarkRecord} stores it for comparison with the next run.
 *
 * @param key identifies the learner on the roster; empty without a roster
 * @param mark out of 100; empty if there is none
 * @param inputs the hashes and settings that the score depends on
 */
public record RecordedMark(
        String key,
        String name,
        String submission,
        String mark,
        boolean passed,
        String remark,
        @JsonSetter(contentNulls = Nulls.FAIL) Map<MarkFactor, String> factors,
        @JsonSetter(contentNulls = Nulls.FAIL) Map<Input, String> inputs) {

    /** Converts a stored mark: the releases before 3.0.0 all ran JUnit 5, and did not record it. */
    public RecordedMark {
        if (inputs.getOrDefault(Input.KIT, "").matches("[12]\\..*")) {
            inputs = new TreeMap<>(inputs);
            inputs.putIfAbsent(Input.JUNIT, "5");
        }
    }

    static RecordedMark of(
            Roster roster, LearnerResult result, Map<MarkFactor, String> factors, Map<Input, String> inputs) {
        return new RecordedMark(
                roster.format().isPresent() ? result.learner().key() : "",
                CsvLine.text(result.learner().name()),
                CsvLine.text(result.submissionNames()),
                result.mark().map(mark -> mark.points().toString()).orElse(""),
                result.mark().filter(Mark::passed).isPresent(),
                result.mark()
                        .map(Mark::remark)
                        .orElseGet(() -> result.problem().orElseThrow().text() + " ("
                                + Rule.cite(result.decision().rules()) + ")"),
                factors,
                inputs);
    }

    boolean hasMark() {
        return !mark.isEmpty();
    }

    String result() {
        return hasMark() ? mark + (passed ? " passed" : " not passed") : "no mark";
    }
}
