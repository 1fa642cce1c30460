package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.NearestNames;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.Rule;
import gossipkit.tests.CallingCheck;
import gossipkit.tests.NamedRules;
import gossipkit.tests.RuleBroken;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds checks that test a rule which the lab's model can never report, so that they pass whatever the code does. */
public final class UnjudgedRuleFinder {

    private final Lab lab;
    private final Map<String, Set<Integer>> tasksByRule = new HashMap<>();
    private final Set<String> problems = new ConcurrentSkipListSet<>();

    /**
     * Collects the tasks for which each rule can be reported: those in which one of the lab's own checks names the
     * rule, even if the course drops that check.
     */
    public UnjudgedRuleFinder(Lab graded) {
        lab = Labs.defaults(graded.id());
        for (CheckInfo check : CheckCatalogue.unverified(lab).checks()) {
            if (ActiveCourse.owns(lab.id()) || !ActiveCourse.has(check.type())) {
                check.rules()
                        .forEach(rule -> tasksByRule
                                .computeIfAbsent(rule.id(), id -> new HashSet<>())
                                .add(check.item().number()));
            }
        }
    }

    /** Runs the grade, and examines each rule that its checks name in this JVM. */
    public <T> T watch(Supplier<T> grade) {
        return NamedRules.reportingTo(this::examine, grade);
    }

    /** One message for each rule or clause that is never judged, with the check's file and line, and the reason. */
    public List<String> problems() {
        return List.copyOf(problems);
    }

    private void examine(String name, IntPredicate tasks) {
        Set<Integer> reportableIn = tasksByRule.get(RuleBroken.ruleOf(name));
        if (lab.rule(name).isEmpty() && lab.clause(name).isEmpty()) {
            List<String> known = Stream.concat(lab.rules().stream().map(Rule::id), lab.clauses().keySet().stream())
                    .distinct()
                    .sorted()
                    .toList();
            addProblem(name, lab + " has no such rule or clause" + NearestNames.suggest(name, known));
        } else if (reportableIn != null && reportableIn.stream().noneMatch(tasks::test)) {
            addProblem(name, "the model does not report it for this task; name another task or rule");
        }
    }

    private void addProblem(String name, String reason) {
        problems.add(CallingCheck.place().orElse("a check of " + lab) + ": \"" + name + "\" is never judged, because "
                + reason);
    }
}
