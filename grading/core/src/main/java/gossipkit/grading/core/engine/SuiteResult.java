package gossipkit.grading.core.engine;

import gossipkit.grading.core.result.CheckResult;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What came of a suite.
 *
 * @param checks one result for each check, in the catalogue's order
 * @param printed what the subject printed meanwhile, capped, and as it came: not yet safe to print
 * @param visiblePrinted what it printed during visible checks
 * @param passed the runs that held, also those of failed checks; none unless failures are explained
 */
public record SuiteResult(List<CheckResult> checks, String printed, String visiblePrinted, List<Sample> passed) {

    /** Several, one after another, as one. */
    public static SuiteResult of(List<SuiteResult> steps) {
        return new SuiteResult(
                steps.stream().flatMap(step -> step.checks().stream()).toList(),
                steps.stream().map(SuiteResult::printed).collect(Collectors.joining()),
                steps.stream().map(SuiteResult::visiblePrinted).collect(Collectors.joining()),
                steps.stream().flatMap(step -> step.passed().stream()).toList());
    }
}
