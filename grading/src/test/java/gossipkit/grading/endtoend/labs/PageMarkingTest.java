package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.grade.Rubric;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.endtoend.subjects.EditedReference;
import gossipkit.grading.instructor.cohort.Entry;
import gossipkit.grading.mutation.FailureRecord;
import gossipkit.grading.mutation.MutantRun;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.Result;
import gossipkit.grading.report.text.TextReport;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The grades of a course that sets {@code rules: page}. */
@Tag("ci")
class PageMarkingTest {

    /** A model wrote this solution from the first page of the instructions, the starter and the Javadoc alone. */
    private static final String FIRST_PAGE = "src/test/resources/first-page";

    private static final Lab BY_PAGE = CourseLabs.of("swim", "rules: page");

    /** Each of these breaks a detailed rule on which the first page is silent. */
    private static final List<String> MUTANTS_THAT_KEEP_THE_PAGE = List.of(
            "a-null-seed-is-skipped",
            "being-called-alive-needs-no-answer",
            "birth-is-news",
            "every-rumour-is-refuted",
            "gossip-repeats-the-suspicion",
            "hands-out-its-own-list",
            "names-sorted-like-numbers",
            "news-is-passed-on-at-once",
            "news-of-the-forgotten-is-kept",
            "oneself-comes-first",
            "open-pings-are-kept",
            "order-is-never-shuffled-again",
            "own-address-is-an-object",
            "probe-list-is-rotated",
            "unknown-timers-throw");

    private final Subjects subjects = new Subjects();

    private GradeReport grade(Lab lab, SubjectSources code) throws Ungradable {
        try (LoadedSubject loaded =
                subjects.load(new SubjectSources(code.name(), lab, code.base().files()))) {
            return new Grader(CheckCatalogue.of(lab), SuiteSettings.explaining()).grade(loaded, 1, Optional.empty());
        }
    }

    private SubjectSources edited(String correct, String wrong) throws Ungradable {
        SortedMap<String, String> files =
                new TreeMap<>(subjects.find(FIRST_PAGE).files());
        assertThat(files.get("GossipProtocol.java")).containsOnlyOnce(correct);
        files.replaceAll((name, text) -> text.replace(correct, wrong));
        return new SubjectSources("ada", BY_PAGE, files);
    }

    private static CheckReport firstFailure(GradeReport report) {
        return report.diagnosis().firstFailure().orElseThrow().first();
    }

    @Test
    void onlyThisMarkingRunsThePropertiesAndItPlaysNoHistories() {
        assertThat(CheckCatalogue.of(BY_PAGE).base())
                .map(CheckInfo::id)
                .contains("probe_cycle.members-are-pinged-in-turn", "probe_cycle.same-inputs-give-same-actions")
                .noneMatch(id -> id.contains("history"));
        assertThat(CheckCatalogue.of(CourseLabs.of("swim", "rules: false")).checks())
                .map(CheckInfo::type)
                .doesNotContainAnyElementsOf(CheckCatalogue.pageClasses(BY_PAGE));
    }

    @ParameterizedTest
    @ValueSource(strings = {FIRST_PAGE, "solution"})
    void correctCodeGetsAllPointsAndNoAdvice(String subject) throws Ungradable {
        GradeReport report = grade(BY_PAGE, subjects.find(subject));

        assertThat(Result.of(report)).isEqualTo("passed: 100.0 of 100");
        assertThat(report.allChecks()).allMatch(CheckReport::passed);
        assertThat(Result.advice(report)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 7})
    void aStageHasThePointsOfItsFinishedTasks(int tasksDone) throws IOException, Ungradable {
        GradeReport report = grade(BY_PAGE, EditedReference.afterTask(BY_PAGE, tasksDone));

        assertThat(report.items().subList(0, tasksDone)).allMatch(ItemReport::isFull);
        assertThat(report.passed()).isEqualTo(tasksDone >= 7);
        assertThat(report.diagnosis().nextTask())
                .isEqualTo(
                        report.items().stream().filter(task -> !task.isFull()).findFirst());
    }

    @Test
    void theStarterEarnsNothing() throws Ungradable {
        assertThat(Result.of(grade(BY_PAGE, subjects.find("swim"))))
                .isEqualTo("not passed: 0.0 of 100. Task 1 is next");
    }

    @Test
    void aClassicMistakePreventsThePass() throws Ungradable {
        GradeReport report = grade(BY_PAGE, subjects.find("mutant:no-indirect-probe"));

        assertThat(Result.of(report)).startsWith("not passed").contains("classic mistake A");
    }

    @Test
    void aFailureQuotesThePageCostsOneShareAndCountsLikeARuleInTheCohort() throws Ungradable {
        GradeReport report = grade(BY_PAGE, subjects.find("mutant:keeps-probing-after-leave"));

        // The task has 5 points, and five properties share three quarters of them.
        assertThat(report.score()).hasToString("99.3");
        assertThat(TextReport.of(report, Paint.PLAIN, "swim", 3))
                .contains("the page  Afterwards, ticks do nothing", "node1 with scripted peers", "hint 3")
                .doesNotContainPattern("rule [A-Z]\\d");
        assertThat(Rubric.scoredAnew(report).items()).isEqualTo(report.items());
        assertThat(Entry.of("ada", "ada", report, Optional.empty(), OptionalLong.empty())
                        .rules())
                .map(Rule::sentence)
                .containsExactly("Afterwards, ticks do nothing");
    }

    @Test
    void alwaysPingingOneMemberIsBlamedOnTask2() throws Ungradable {
        GradeReport report = grade(BY_PAGE, edited("member.id().compareTo(lastProbed) > 0", "true"));

        assertThat(firstFailure(report).id()).isEqualTo("probe_cycle.members-are-pinged-in-turn");
        assertThat(Result.of(report))
                .startsWith("not passed")
                .endsWith("Task 2 is next")
                .doesNotContain("Task 7");
    }

    @Test
    void theLimitsNeedNoLeaveThatACourseHasDropped() throws Ungradable {
        Lab withoutLeave = CourseLabs.of("swim", "rules: page, points: {leave: 0, bootstrap: 10}");
        String start = "public List<GossipAction> leave() {";
        String todo = " if (selfId != null) { throw new UnsupportedOperationException(\"TODO 9: leave\"); }";

        assertThat(Result.of(grade(withoutLeave, edited(start, start + todo)))).isEqualTo("passed: 100.0 of 100");
    }

    /** No property has so many members, but the search for a fanout that grows has. */
    @Test
    void aCrashInTheSearchForAClassicMistakeCostsItsTaskNothing() throws Ungradable {
        String crash = "if (view.size() > 200) { throw new IllegalStateException(); }";
        GradeReport report = grade(BY_PAGE, edited("forgetLongGone();", "forgetLongGone(); " + crash));

        assertThat(report.failures()).isEmpty();
        assertThat(report.items().get(9).dropped()).isNotEmpty().noneMatch(CheckReport::passed);
        assertThat(Rubric.scoredAnew(report).score()).hasToString("100.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "page", "false"})
    @Tag("weekly")
    void aTaskThatIsNotBegunShowsItsEssentialCheckFirst(String rules) throws Ungradable {
        SubjectSources noDeaths = edited("escalate(claim, MemberState.DEAD, later)", "{}");
        Lab lab = CourseLabs.of("swim", "rules: " + rules);

        assertThat(firstFailure(grade(lab, noDeaths)).id())
                .isEqualTo("dead_transition.a-suspicion-that-runs-out-is-death");
    }

    @Test
    void eachMutantThatContradictsThePageLosesPoints() {
        Equipment kit = Equipment.ofKit();
        Lab lab = Labs.wholeInMarkingOf(BY_PAGE);
        MutantRun run = new MutantRun(kit.subjects(), kit.outcomes(lab), FailureRecord.SEED, 1);
        FailureRecord record = new FailureRecord(kit.kit().failures(lab), run);
        List<KnownMutant> mutants =
                KnownMutants.ofBase(KnownMutants.of(lab, kit.mutants().get()));
        assumeTrue(record.missing(mutants).isEmpty(), "the record is stale: run grading/kit mutants --record");

        assertThat(mutants)
                .filteredOn(mutant ->
                        record.find(mutant).orElseThrow().failed().stream().allMatch(lab::onlySeeksSymptom))
                .map(KnownMutant::id)
                .containsExactlyInAnyOrderElementsOf(MUTANTS_THAT_KEEP_THE_PAGE);
    }
}
