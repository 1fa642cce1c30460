package gossipkit.grading.mutation;

import com.fasterxml.jackson.annotation.JsonInclude;
import gossipkit.grading.core.grade.Rubric;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The checks that one mutant fails with one seed. No points are stored, so the result stays valid if they change.
 *
 * @param checks the checks that did not pass, in the catalogue's order, each with its outcome and the rule that it
 *     names, as in {@code FAILED M1}; or with the rows that earn points, as in {@code FAILED +3}
 * @param first the first failure of the mutant's report, if it has one
 */
public record MutantFailures(
        Map<String, String> checks,
        Optional<FirstFailure> first,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean notCompiled) {

    static final MutantFailures NOT_COMPILED = new MutantFailures(Map.of(), Optional.empty(), true);
    static final MutantFailures NONE = new MutantFailures(Map.of(), Optional.empty(), false);

    static MutantFailures killedBy(CheckInfo check) {
        return new MutantFailures(Map.of(check.id(), Outcome.FAILED.toString()), Optional.empty(), false);
    }

    static MutantFailures of(List<CheckReport> reports, Optional<FirstFailure> first) {
        Map<String, String> checks = new LinkedHashMap<>();
        for (CheckReport check : reports) {
            if (!check.passed()) {
                Optional<String> rule =
                        check.message().flatMap(shown -> shown.failure().rule());
                checks.put(
                        check.id(),
                        check.outcome()
                                + rule.map(" "::concat)
                                        .orElse(check.earningRows() > 0 ? " +" + check.earningRows() : ""));
            }
        }
        return new MutantFailures(checks, first, false);
    }

    /** Merges in the failures of other checks, in the catalogue's order. Keeps this object's first failure. */
    MutantFailures plus(MutantFailures others, CheckCatalogue catalogue) {
        Map<String, String> merged = new LinkedHashMap<>();
        for (CheckInfo check : catalogue.checks()) {
            merged.computeIfAbsent(check.id(), id -> checks.getOrDefault(id, others.checks.get(id)));
        }
        return new MutantFailures(merged, first, notCompiled);
    }

    /** The ids of the checks in which the mutant fails, crashes or exceeds a limit. */
    List<String> killers() {
        return idsWith(Outcome.FAILED, Outcome.CRASHED, Outcome.TIMED_OUT);
    }

    /** The killers, except checks that only stop the mutant at a limit. Points for learners' tests depend on these. */
    List<String> failed() {
        return idsWith(Outcome.FAILED, Outcome.CRASHED);
    }

    List<String> idsWith(Outcome... outcomes) {
        return checks.keySet().stream()
                .filter(id -> List.of(outcomes).contains(outcome(id)))
                .toList();
    }

    /** All tasks, bonus included, with the points that the mutant earns in each. */
    List<ItemReport> items(CheckCatalogue catalogue) {
        Stream<CheckInfo> dropped = catalogue.lab().items().stream().flatMap(catalogue::dropped);
        List<CheckResult> results = Stream.concat(catalogue.checks().stream(), dropped)
                .map(this::result)
                .toList();
        return Rubric.items(catalogue.lab(), results, catalogue.lab().items());
    }

    private CheckResult result(CheckInfo check) {
        String[] words = checks.getOrDefault(check.id(), "").split(" ", 2);
        return words.length == 1
                ? CheckResult.of(check, outcome(check.id()))
                : CheckResult.of(check, outcome(check.id()), failure(words[1]));
    }

    private static Failure failure(String detail) {
        return detail.startsWith("+")
                ? Failure.of("").withRows(Integer.parseInt(detail))
                : Failure.ofRule(detail, "", "", Optional.empty());
    }

    private Outcome outcome(String id) {
        return checks.containsKey(id) ? Outcome.valueOf(checks.get(id).split(" ")[0]) : Outcome.PASSED;
    }
}
