package gossipkit.grading.mutation.report;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.mutation.FailureRecord;
import gossipkit.grading.mutation.KillMatrix;
import gossipkit.grading.mutation.MutantRun;
import gossipkit.grading.mutation.SmallReport;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Demands;
import gossipkit.tests.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import net.jqwik.api.Example;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real mutants, and checks that note each grade. */
@Tag("ci")
class LabAnalysisTest {

    private static final List<Long> GRADED = new ArrayList<>();
    private static final AtomicBoolean FAILING = new AtomicBoolean();

    private final Subjects subjects = new Subjects();
    private final Grader grader = new Grader(Swim.checks(Noting.class), SuiteSettings.explaining());
    private final List<KnownMutant> mutants = List.of(
            subjects.mutants().known("syncs-after-leave"), subjects.mutants().known("no-indirect-probe"));
    private KitFolder kit;

    @Checks("leave")
    static class Noting {

        @Example
        @Check(rules = {"R1", "L1", "L2"})
        void breaksOneOfItsRules() {
            GRADED.add(Subject.seed());
            Demands.demand("L1", !FAILING.get(), "another seed", Subject.seed());
        }
    }

    @BeforeEach
    void recordTheFirstMutant(@TempDir Path root) {
        FAILING.set(false);
        kit = new KitFolder(root);
        new FailureRecord(kit.failures(Swim.LAB), run(1)).update(mutants.subList(0, 1), Progress.NONE);
    }

    @Test
    void onlyWhatTheRecordLacksIsGradedAndOnlyOnce() throws IOException, Ungradable {
        String record = Files.readString(kit.failures(Swim.LAB));
        matrix(List.of(), 2);
        GRADED.clear();

        matrix(mutants.subList(0, 1), 2);
        assertThat(GRADED).containsOnly(2L);
        KillMatrix matrix = matrix(mutants, 2);
        assertThat(GRADED).contains(1L);
        GRADED.clear();

        assertThat(MatrixJson.of(matrix(mutants, 2))).isEqualTo(MatrixJson.of(matrix));
        assertThat(GRADED).isEmpty();
        assertThat(matrix.mutants()).isEqualTo(run(2).results(mutants, Progress.NONE));
        assertThat(kit.failures(Swim.LAB)).hasContent(record);
    }

    @Test
    void eachResultSaysWhetherItWasRunNow() throws Ungradable {
        InstructorReport first = report(mutants, 2);
        InstructorReport second = report(mutants, 2);

        assertThat(first.origins().values())
                .containsExactly("results: 3 run now, 1 from the record", "run now", "run now");
        assertThat(second.origins().values())
                .containsExactly(
                        "results: 1 from the record, 3 from the cache",
                        "from the cache, not run now",
                        "from the cache, not run now");
        assertThat(Reruns.inFiles(second))
                .map(Reruns.Rerun::command)
                .containsExactly("grading/kit mutants --lab swim --seed 1 --seeds 2");
    }

    @Test
    void aRecordedMutantHasThePointsOfItsGrade() throws IOException, Ungradable {
        FAILING.set(true);
        Files.delete(kit.failures(Swim.LAB));
        new FailureRecord(kit.failures(Swim.LAB), run(1)).update(mutants.subList(0, 1), Progress.NONE);
        GradeReport report = grader.grade(subjects.load(mutants.get(0).argument()), 1, Optional.empty());
        // Only a lab whose reference passes has a matrix.
        FAILING.set(false);

        assertThat(matrix(mutants.subList(0, 1), 1).mutants().get(0).score())
                .isEqualTo(report.score())
                .matches(points -> points.tenths() > 0);
    }

    private KillMatrix matrix(List<KnownMutant> some, int seeds) throws Ungradable {
        return report(some, seeds).matrix();
    }

    private InstructorReport report(List<KnownMutant> some, int seeds) throws Ungradable {
        return new LabAnalysis(kit, subjects.reference(Swim.LAB).sources(), some, run(seeds))
                .report(SmallReport.NO_PIT, Progress.NONE);
    }

    private MutantRun run(int seeds) {
        return new MutantRun(subjects, grader, 1, seeds);
    }
}
