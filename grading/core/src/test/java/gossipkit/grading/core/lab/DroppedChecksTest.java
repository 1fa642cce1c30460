package gossipkit.grading.core.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.grade.Rubric;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.tests.swim.AutoTuneChecks;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What {@code dropChecks} makes of a lab. */
class DroppedChecksTest {

    private static final Lab CARD = Labs.whole("versions");
    private static final String ONLY_EVIDENCE_OF_C = "merge.what-another-replica-has-replaced-is-removed";

    private static Lab dropping(String settings) {
        return CourseLabs.of("versions", "dropChecks: " + settings);
    }

    private static List<String> checks(Lab lab, Item task) {
        return CheckCatalogue.of(lab).of(task).stream().map(CheckInfo::id).toList();
    }

    @Test
    void workersAndHandoutsDropTheSameCheck() {
        Lab lab = dropping(ONLY_EVIDENCE_OF_C);
        Item merge = CARD.item("merge").orElseThrow();

        assertThat(checks(lab, merge))
                .hasSize(checks(CARD, merge).size() - 1)
                .doesNotContain(ONLY_EVIDENCE_OF_C)
                .isEqualTo(checks(CARD.without(lab.terms().dropped()), merge));
        assertThat(CourseSettingsTest.set("versions", CourseSettings.textFor(List.of(lab))))
                .usingRecursiveComparison()
                .isEqualTo(lab);
        assertThat(Fingerprint.of(lab)).isNotEqualTo(Fingerprint.of(CARD));
    }

    @Test
    void droppingAnyCheckLowersNoScore() {
        List<CheckInfo> all = CheckCatalogue.of(CARD).checks();
        Random random = new Random(1);
        for (CheckInfo dropped : all) {
            Lab lab = CARD.without(Set.of(dropped.id()));
            for (int submission = 0; submission < 20; submission++) {
                List<CheckResult> results = all.stream()
                        .map(check -> CheckResult.of(check, random.nextInt(5) == 0 ? Outcome.FAILED : Outcome.PASSED))
                        .toList();
                List<CheckResult> others = results.stream()
                        .filter(result -> result.check() != dropped)
                        .toList();

                assertThat(points(lab, results, dropped.item()))
                        .isEqualTo(
                                Math.max(points(CARD, results, dropped.item()), points(CARD, others, dropped.item())));
            }
        }
    }

    private static int points(Lab lab, List<CheckResult> results, Item task) {
        return Rubric.items(lab, results, List.of(task)).get(0).points().tenths();
    }

    @Test
    void aDroppedCheckStillRunsAndCountsIfItHelps() throws Ungradable {
        Lab lab = dropping("compare.null-is-refused");
        Subjects subjects = new Subjects();
        SortedMap<String, String> files =
                new TreeMap<>(subjects.reference(lab).sources().files());
        files.replaceAll((name, source) -> source.replaceFirst(
                "(public \\w+ compare\\(Context (\\w+).*\\{)",
                "$1 if ($2.toString().length() > 30 && right != null) return Order.EQUAL;"));

        try (LoadedSubject subject = subjects.load(new SubjectSources("mine", lab, files))) {
            GradeReport report = gradeCompare(lab, subject);

            assertThat(report.score())
                    .isLessThan(Points.of(10))
                    .isEqualTo(gradeCompare(CARD, subject).score());
            assertThat(Rubric.scoredAnew(report).score()).isEqualTo(report.score());
            assertThat(report.allChecks()).noneMatch(check -> lab.terms().dropsCheck(check.id()));
        }
    }

    private static GradeReport gradeCompare(Lab lab, LoadedSubject subject) {
        return new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly()).grade(subject, 1, lab.item("compare"));
    }

    @Test
    void aClassicMistakeGoesWithItsLastCheck() {
        assertThat(dropping("[" + ONLY_EVIDENCE_OF_C + ", merge.merged-values-are-replaced-one-by-one]")
                        .classicMistakes())
                .map(ClassicMistake::letter)
                .containsExactly("A", "B", "D");
        assertThatThrownBy(() -> dropping(ONLY_EVIDENCE_OF_C + ", classicMistakes: [C]"))
                .hasMessageContaining("only dropped checks can see");
    }

    @Test
    void aGuaranteeTakesItsFurtherRunsAlongButNotTheReverse() {
        String guarantee = CARD.guarantees().get(0).check();
        String further = guarantee + "-with-delete";

        assertThat(dropping(guarantee).terms().droppedChecks()).contains(further);
        assertThat(checks(dropping(guarantee), Item.GUARANTEES)).isNotEmpty().noneMatch(id -> id.startsWith(guarantee));
        assertThat(checks(dropping(further), Item.GUARANTEES))
                .contains(guarantee)
                .doesNotContain(further);
    }

    @Test
    void aDroppedEssentialCheckStillTellsWhetherTheBonusIsBegun() throws Exception {
        String essential = "auto_tune.the-size-rules-fanout-and-interval";
        Lab lab = CourseLabs.of("swim", "dropChecks: " + essential);
        Grader grader = new Grader(
                new CheckCatalogue(lab, List.of(AutoTuneChecks.class), List.of()), SuiteSettings.explaining());
        Subjects subjects = new Subjects();

        try (LoadedSubject starter = subjects.load(subjects.starter(lab).sources());
                LoadedSubject reference = subjects.load(subjects.reference(lab).sources())) {
            GradeReport untouched = grader.gradeTasks(starter, 1);
            assertThat(untouched.bonusProblem()).isEmpty();
            assertThat(untouched.bonusItems()).isEmpty();
            assertThat(grader.gradeTasks(reference, 1).allChecks())
                    .isNotEmpty()
                    .noneMatch(check -> check.id().equals(essential));
        }
    }

    @Test
    void aMisspeltIdIsRefusedWithItsLineAndTheNearestId() {
        assertThatThrownBy(() -> dropping("[" + ONLY_EVIDENCE_OF_C + ",\n\n  " + ONLY_EVIDENCE_OF_C + "x]"))
                .hasMessageContainingAll("course.yaml", "3", "did you mean " + ONLY_EVIDENCE_OF_C + "?");
    }

    @Test
    void droppingAllChecksIsRefusedWithARemedyThatWorks() {
        String ofTask = checks(CARD, CARD.item("restart").orElseThrow()).toString();
        String guarantees = checks(CARD, Item.GUARANTEES).toString();

        assertThatThrownBy(() -> dropping(ofTask)).hasMessageContaining("\"restart: 0\"");
        assertThatThrownBy(() -> dropping(guarantees)).hasMessageContaining("\"guarantees: false\"");
        assertThat(dropping(ofTask + ", points: {merge: 35, restart: 0}")
                        .terms()
                        .dropped())
                .containsExactly("restart");
    }
}
