package gossipkit.grading.endtoend.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.LoadedSubject;
import java.util.ArrayList;
import java.util.List;

/** Finds out whether subjects pass, with as few checks as possible: most mutants break a guarantee. */
final class QuickVerdict {

    private static final long SEED = 1;

    private final Grader grader;
    private final Suite suite;
    /** The checks that can deny the pass on their own. The one that did so last comes first. */
    private final List<CheckInfo> deciding = new ArrayList<>();

    QuickVerdict(Lab lab) {
        CheckCatalogue catalogue = CheckCatalogue.of(lab);
        grader = new Grader(catalogue, SuiteSettings.outcomesOnly());
        suite = new Suite(catalogue, SuiteSettings.outcomesOnly());
        catalogue.guarantees().stream()
                .filter(check -> lab.decidesPass(check.id()))
                .forEach(deciding::add);
        lab.classicMistakes().stream()
                .flatMap(mistake -> mistake.checks().stream())
                .distinct()
                .forEach(id -> deciding.add(catalogue.check(id).orElseThrow()));
    }

    boolean passes(LoadedSubject subject) {
        suite.newSubject();
        for (CheckInfo check : List.copyOf(deciding)) {
            if (deniesPass(check, subject)) {
                deciding.remove(check);
                deciding.add(0, check);
                return false;
            }
        }
        GradeReport report = grader.gradeTasks(subject, SEED);
        assertThat(report.verdict())
                .as("%s: %s", subject.name(), report.reason())
                .isNotEqualTo(Verdict.GRADER_ERROR);
        return report.passed();
    }

    private boolean deniesPass(CheckInfo check, LoadedSubject subject) {
        subject.budget().renew();
        CheckReport report = CheckReport.of(suite.runMore(subject, SEED, List.of(check), Progress.NONE)
                .checks()
                .get(0));
        return check.isGuarantee() ? !report.passed() : report.showsClassicMistake();
    }
}
