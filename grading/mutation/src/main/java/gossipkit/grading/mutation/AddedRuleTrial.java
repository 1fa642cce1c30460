package gossipkit.grading.mutation;

import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.List;

/** Finds out whether a solution that was written for the kit's lab keeps the rules that a course adds. */
record AddedRuleTrial(Subjects subjects, Lab lab) {

    private record Result(boolean keepsRules) {}

    /** Runs the checks of the added rules, unless the result is cached. */
    boolean isPassedBy(SubjectSources solution) {
        if (lab.addedRules().isEmpty()) {
            return true;
        }
        CheckCatalogue catalogue = CheckCatalogue.of(lab);
        List<CheckInfo> checks =
                catalogue.base().stream().filter(CheckInfo::isAboutAddedRule).toList();
        ResultStore cache = new ResultStore(
                ResultStore.inCache(subjects.kit(), lab, "added rules"),
                "",
                Fingerprint.ofOutcomes(lab) + FailureRecord.hashOfIds(checks.stream()));
        return cache.get(solution.name(), solution.codeHash(), Result.class, () -> run(solution, catalogue, checks))
                .keepsRules();
    }

    private Result run(SubjectSources solution, CheckCatalogue catalogue, List<CheckInfo> checks) {
        try (LoadedSubject loaded = Ungradable.orFault(() -> subjects.load(solution.base()))) {
            Grader grader = new Grader(catalogue, SuiteSettings.outcomesOnly());
            return new Result(
                    grader.firstKiller(loaded, FailureRecord.SEED, checks).isEmpty());
        }
    }
}
