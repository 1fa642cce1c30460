package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.exercise.swim.AdvancedGossipProtocol;
import gossipkit.exercise.swim.AdvancedSpecimen;
import gossipkit.exercise.swim.GossipProtocol;
import gossipkit.exercise.swim.Specimen;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Bonus;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.LocalObject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.text.JsonReport;
import gossipkit.net.Address;
import gossipkit.swim.AdvancedGossipConfig;
import gossipkit.swim.GossipAction;
import gossipkit.swim.MemberId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whatever becomes of the bonus, the base is graded as if there were none. */
class BonusGradeTest {

    private static final SuiteSettings QUICK = new SuiteSettings(Duration.ofSeconds(1), 0, true);
    private static final Runnable NOTHING = () -> {};
    private static final Supplier<List<GossipAction>> TODO = () -> {
        throw new UnsupportedOperationException("TODO B1: antiEntropySync");
    };
    private static final GradeReport BASE = grade(AdvancedSpecimen.with(Bonus.none()), Optional.empty());

    private static GradeReport grade(LoadedSubject subject, Optional<Item> item) {
        return new Grader(Swim.checks(BonusSpecimens.ALL, List.of()), QUICK).grade(subject, 1, item);
    }

    private static GradeReport grade(LoadedSubject subject) {
        return grade(subject, Optional.empty());
    }

    @Test
    void theBonusIsScoredBesideTheBase() {
        GradeReport report = grade(AdvancedSpecimen.doing(List::of, NOTHING));

        assertThat(report.score()).isEqualTo(BASE.score()).hasToString("2.5");
        assertThat(report.bonus()).hasToString("50.0");
        assertThat(report.bonusItems()).extracting(item -> item.item()).isEqualTo(Swim.LAB.bonusItems());
        assertThat(report.xp()).isEqualTo(5 + 200);
    }

    @Test
    @Tag("ci")
    void aBrokenBonusLeavesTheBaseAsItIs() {
        List<LoadedSubject> broken = List.of(
                AdvancedSpecimen.doing(() -> null, NOTHING),
                AdvancedSpecimen.doing(TODO, NOTHING),
                AdvancedSpecimen.doing(List::of, Specimen::neverReturn),
                AdvancedSpecimen.with(Bonus.of(arguments -> null)),
                AdvancedSpecimen.with(Bonus.unusable("it does not compile")));
        for (LoadedSubject subject : broken) {
            assertThat(baseOf(grade(subject))).isEqualTo(baseOf(BASE));
        }
    }

    /** The bytes of report.json, as if nobody had looked at the bonus. */
    private static String baseOf(GradeReport report) {
        return JsonReport.of(new GradeReport(report.header(), report.verdict(), report.reason(), report.items(), ""));
    }

    @Test
    void aBonusThatNobodyHasBegunIsNotSpokenOf() {
        assertThat(grade(AdvancedSpecimen.doing(TODO, TODO::get))).isEqualTo(BASE);
    }

    @Test
    void aBonusThatSomebodyHasBegunIs() {
        GradeReport report = grade(AdvancedSpecimen.doing(TODO, NOTHING));

        assertThat(report.bonus()).isEqualTo(Points.of(25));
        assertThat(report.bonusItems().get(0).checks())
                .extracting(CheckReport::outcome)
                .containsExactly(Outcome.CRASHED, Outcome.PASSED);
    }

    @Test
    void theStarterOfTheBonusIsNotSpokenOfByTheRealChecks() {
        Grader grader = new Grader(CheckCatalogue.of(Swim.LAB), SuiteSettings.outcomesOnly());
        LoadedSubject base = Specimen.madeBy("exercise", GossipProtocol::new);
        LoadedSubject starter = new LoadedSubject(
                "exercise",
                Swim.LAB,
                Isolation.NONE,
                base.instances(),
                Bonus.of(arguments -> new LocalObject(new AdvancedGossipProtocol(
                        (MemberId) arguments[0],
                        (Address) arguments[1],
                        (AdvancedGossipConfig) arguments[2],
                        (RandomGenerator) arguments[3],
                        (InstantSource) arguments[4]))),
                new Budget());

        assertThat(grader.grade(starter, 1, Optional.empty())).isEqualTo(grader.grade(base, 1, Optional.empty()));
    }

    /** With this first class, the starter of the bonus passes an essential check. */
    @Test
    @Tag("ci")
    void theStarterOfTheBonusEarnsNothingUntilItsCodeIsEdited() throws Ungradable, IOException {
        String starter = Files.readString(KitFolder.find().exercise(Swim.LAB).resolve(Swim.BONUS_FILE));

        assertThat(besideNewestFirst("// Ada\r\n" + starter).bonusItems())
                .as("renew bonus-starter.sha256 after an edit of the starter")
                .isEmpty();
        assertThat(besideNewestFirst(starter.replaceFirst("class Advanced.*\\{", "$0 int begun;"))
                        .bonus())
                .isGreaterThan(Points.ZERO);
    }

    private static GradeReport besideNewestFirst(String bonus) throws Ungradable {
        Subjects subjects = new Subjects();
        TreeMap<String, String> files =
                new TreeMap<>(subjects.find("src/test/resources/first-page").files());
        files.compute(
                Swim.FILE,
                (name, text) -> text.replace("news.put(id, 0);", "news.remove(id); news.put(id, 0);")
                        .replace("news.keySet().stream()", "newestFirst().stream()")
                        .replace(
                                "// Helpers",
                                "List<MemberId> newestFirst() { var ids = new ArrayList<>(news.keySet());"
                                        + " java.util.Collections.reverse(ids); return ids; }"));
        files.put(Swim.BONUS_FILE, bonus);
        try (LoadedSubject subject = subjects.load(Swim.sources("ada", files))) {
            return new Grader(CheckCatalogue.of(Swim.LAB), SuiteSettings.outcomesOnly()).gradeTasks(subject, 1);
        }
    }

    @Test
    @Tag("ci")
    void theStarterOfTheBonusBesideAFinishedBaseIsNotSpokenOf() throws Ungradable, IOException {
        Subjects subjects = new Subjects();
        SubjectSources reference = subjects.find("solution");
        TreeMap<String, String> files = new TreeMap<>(reference.files());
        Path starter = KitFolder.find().exercise(Swim.LAB).resolve(Swim.BONUS_FILE);
        files.put(
                Swim.BONUS_FILE,
                Files.readString(starter).replace("package gossipkit.exercise", "package gossipkit.solution"));
        LoadedSubject finished = subjects.load(subjects.compile(Swim.sources("finished", files)));
        GradeReport report = new Grader(CheckCatalogue.of(Swim.LAB), SuiteSettings.outcomesOnly())
                .grade(finished, 1, Optional.empty());

        assertThat(finished.bonus().usable()).isPresent();
        assertThat(report.score()).hasToString("100.0");
        assertThat(report.bonusItems()).isEmpty();
        assertThat(report.bonusProblem()).isEmpty();
    }

    @Test
    void whatMakesItUnusableIsTold() {
        GradeReport report = grade(AdvancedSpecimen.with(Bonus.unusable("it does not compile")));

        assertThat(report.bonusProblem()).contains("it does not compile");
        assertThat(report.bonusItems()).isEmpty();
        assertThat(report.bonus()).isEqualTo(Points.ZERO);
    }

    @Test
    void oneItemOfItIsGradedByItsOwnPassMark() {
        LoadedSubject half = AdvancedSpecimen.doing(TODO, NOTHING);
        GradeReport tuned = grade(half, Optional.of(Swim.item("auto_tune")));
        GradeReport silent = grade(half, Optional.of(Swim.item("anti_entropy")));

        assertThat(tuned.passed()).isTrue();
        assertThat(tuned.maxScore()).isEqualTo("25");
        assertThat(tuned.xp()).isEqualTo(100);
        assertThat(silent.passed()).isFalse();
        assertThat(silent.items()).extracting(item -> item.item()).containsExactly(Swim.item("anti_entropy"));
    }

    @Test
    void whoAsksForAnItemOfABonusThatIsNotThereIsToldSo() {
        GradeReport report = grade(AdvancedSpecimen.with(Bonus.none()), Optional.of(Swim.item("auto_tune")));

        assertThat(report.bonusProblem()).contains("there is no AdvancedGossipProtocol");
        assertThat(report.passed()).isFalse();
        assertThat(report.maxScore()).isEqualTo("25");
    }

    @Test
    void oneItemOfTheBaseDoesNotAskForTheBonus() {
        LoadedSubject subject = AdvancedSpecimen.doing(List::of, NOTHING);

        assertThat(grade(subject, Optional.of(Swim.item("probe_cycle"))).bonusItems())
                .isEmpty();
    }

    @Test
    void progressCountsOn() {
        CheckCatalogue checks = Swim.checks(BonusSpecimens.ALL, List.of());
        StringBuilder told = new StringBuilder();
        Progress progress =
                (done, total) -> told.append(done).append('/').append(total).append(' ');
        new Grader(checks, QUICK).grade(AdvancedSpecimen.doing(List::of, NOTHING), 1, Optional.empty(), progress);

        assertThat(told).hasToString("1/2 2/2 3/5 4/5 5/5 ");
        assertThat(checks.bonus()).extracting(CheckInfo::essential).containsExactly(true, false, true);
    }
}
