package gossipkit.grading.cli;

import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.owntests.PublicMutants;
import gossipkit.grading.core.owntests.TestBench;
import gossipkit.grading.core.owntests.TestResults;
import gossipkit.grading.core.owntests.TestRunner;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.search.OwnTests;
import gossipkit.grading.core.search.StarterCode;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.marking.Score;
import gossipkit.grading.report.owntests.MutantPoints;
import gossipkit.grading.report.owntests.OwnTestsFiles;
import gossipkit.grading.report.owntests.OwnTestsReport;
import gossipkit.grading.report.owntests.OwnTestsText;
import gossipkit.grading.report.text.ReportMark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The grade that a handout or package gives in a lab where learners write only tests. It uses {@link PublicMutants}. */
public record TestsOnlyGrade(OwnTestsReport report, boolean isStarter) {

    /** Grades the tests in a folder, archive or file. It searches for them as a batch does. */
    public static TestsOnlyGrade of(
            KitFolder kit, Lab lab, String path, long seed, IsolatedTests sandbox, Progress progress) {
        return of(
                kit,
                lab,
                path,
                seed,
                sandbox,
                progress,
                () -> LocalTestRun.publicMutants(lab).bench(lab));
    }

    static TestsOnlyGrade of(
            KitFolder kit,
            Lab lab,
            String path,
            long seed,
            IsolatedTests sandbox,
            Progress progress,
            Supplier<TestBench> bench) {
        List<KnownMutant> mutants = LocalTestRun.publicMutants(lab).mutants().stream()
                .map(mutant -> new KnownMutant(lab, mutant.change(), mutant.change(), "", "", "", "", ""))
                .toList();
        try {
            SubjectSources tests = OwnTests.find(path, Optional.of(lab));
            TestResults results = TestRunner.run(tests, bench, seed, sandbox, progress);
            OwnTestsReport report = new OwnTestsReport(
                    KitVersion.text(),
                    lab,
                    OwnTestsReport.harmless(tests.name()),
                    seed,
                    sandbox.isolation(),
                    Verdict.GRADED,
                    Optional.empty(),
                    results,
                    new MutantPoints(Map.of()).scores(mutants, results));
            return new TestsOnlyGrade(report, StarterCode.of(kit, lab).matches(tests));
        } catch (Ungradable why) {
            return new TestsOnlyGrade(OwnTestsReport.notGraded(lab, why, seed, sandbox.isolation()), false);
        }
    }

    public Score score() {
        return Score.of(report.score(), OwnTestsText.result(report)).withStarter(isStarter);
    }

    public ExitStatus status() {
        return ExitStatus.of(
                report.verdict(), MarkingScheme.markOf(report.lab(), score()).passed());
    }

    private boolean reachesPassMark() {
        return report.score().compareTo(Points.of(report.lab().passMark())) >= 0;
    }

    /** The report's last lines: how the score compares with the pass mark, a lower mark, and then the given remarks. */
    private List<String> ending(List<String> remarks) {
        List<String> lines = new ArrayList<>();
        if (report.verdict() == Verdict.GRADED) {
            lines.add("the score " + (reachesPassMark() ? "reaches" : "is below") + " the pass mark of "
                    + report.lab().passMark());
            ReportMark.line(report.lab(), score()).ifPresent(lines::add);
        }
        lines.addAll(remarks);
        return lines;
    }

    /** The files of a batch, by name. Platforms show report.*, so the three that people read have that name too. */
    public Map<String, String> files(List<String> remarks) {
        Map<String, String> files = new TreeMap<>(new OwnTestsFiles(report, ending(remarks)).contents());
        List.of("txt", "md", "html").forEach(type -> files.put("report." + type, files.get("tests." + type)));
        return files;
    }
}
