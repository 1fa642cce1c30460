package gossipkit.grading.mutation.report;

import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.mutation.MutantResult;
import java.util.List;

/**
 * A row of the mutation report's table of rules: a rule, its checks, and the written mutants that break it. A
 * sentence of a first page has the id of its check.
 *
 * @param checks the class and method of each check that names the rule, as Maven's {@code -Dtest} takes them
 */
public record RuleCoverage(Rule rule, List<String> checks, List<MutantResult> mutants) {

    /** One row for each rule, in the order of the instructions. */
    static List<RuleCoverage> of(InstructorReport report) {
        List<Rule> rules = report.lab().rulesInForce();
        // An imported lab has no rules, and loading its checks is costly.
        List<CheckInfo> checks = rules.isEmpty() ? List.of() : checksIn(report);
        return rules.stream()
                .map(rule -> new RuleCoverage(
                        rule,
                        checks.stream()
                                .filter(check -> check.rules().contains(rule)
                                        || check.id().equals(rule.id()))
                                .map(check -> check.type().getSimpleName() + "#"
                                        + check.method().getName())
                                .toList(),
                        report.matrix().mutants().stream()
                                .filter(result -> result.mutant().rule().equals(rule.id())
                                        || result.killedBy().contains(rule.id()))
                                .toList()))
                .toList();
    }

    private static List<CheckInfo> checksIn(InstructorReport report) {
        CheckCatalogue catalogue = CheckCatalogue.unverified(report.lab());
        return report.checkIds().flatMap(id -> catalogue.check(id).stream()).toList();
    }
}
