package gossipkit.grading.endtoend.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.endtoend.fairness.swim.Choice;
import gossipkit.grading.endtoend.subjects.WeeklySample;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.Result;
import gossipkit.grading.report.text.TextReport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each correct design of {@code swim} gets the points of its tasks, and no accusation. {@code -Ddesigns=REGEX} chooses
 * the designs whose options contain a match, and {@code -DfirstSeed=N} other seeds. {@code -Ddesigns=} runs
 * all designs.
 */
@Tag("ci")
class FairnessTest {

    private static final int TASKS_OF_A_PASS = 7;
    private static final int DESIGNS_IN_CI = 2;
    private static final Lab BY_PAGE = Swim.LAB.byPage().orElseThrow();
    private static final int FIRST_SEED = Integer.getInteger("firstSeed", 1);
    private static final Predicate<String> CHOSEN =
            Pattern.compile(System.getProperty("designs", "")).asPredicate();

    /** A fast idle timer makes a grade several times as long, so it is left to the weekly pairs. */
    private static Stream<Arguments> eachOption() {
        List<Map<Choice, String>> designs = Designs.withEachOption(Designs.ALL_TASKS);
        designs.forEach(design -> design.replace(Choice.IDLE_TIMERS, "every-10ms", "none"));
        return withSeeds(designs.stream());
    }

    static Stream<Arguments> fewDesigns() {
        return eachOption().limit(DESIGNS_IN_CI);
    }

    /**
     * The options that CI leaves out. Then a sample of each pair of options with all tasks, and of each option with
     * each smaller number of tasks. Its step is odd, so that the markings still take turns.
     */
    static Stream<Arguments> manyDesigns() {
        Stream<Arguments> all = withSeeds(Stream.concat(
                Designs.withEachPair().stream(),
                IntStream.range(1, Designs.ALL_TASKS)
                        .mapToObj(Designs::withEachOption)
                        .flatMap(List::stream)));
        return Stream.concat(eachOption().skip(DESIGNS_IN_CI), WeeklySample.oneIn(9, all, "designs"));
    }

    private static Stream<Arguments> withSeeds(Stream<Map<Choice, String>> designs) {
        List<Map<Choice, String>> all = designs.toList();
        return IntStream.range(0, all.size())
                .filter(index -> CHOSEN.test(text(all.get(index))))
                .mapToObj(index -> Arguments.of(all.get(index), FIRST_SEED + index));
    }

    @Test
    void oneAlarmAndUnwrittenLaterTasksCostNothing() throws Ungradable {
        GradeReport report = gradeFairly(
                Map.of(Choice.LAST_TASK, "6", Choice.TIMERS, "one-alarm", Choice.UNWRITTEN, "returns-null"), 1);

        assertThat(Result.of(report)).isEqualTo("not passed: 67.5 of 100. Task 7 is next");
        assertThat(report.failures())
                .map(check -> check.message().orElseThrow().found())
                .contains("leave() of node1 returned null")
                .noneMatch(found -> found.contains("threw"));
    }

    @Test
    @Tag("weekly")
    void relayingAfterLeaveWithIdleTicksCostsNothing() throws Ungradable {
        GradeReport report = gradeFairly(Map.of(Choice.LAST_TASK, "10", Choice.RELAY_SERVICE, "third-tick"), 1);

        assertThat(report.score()).isEqualTo(Points.of(100));
    }

    @Test
    @Tag("weekly")
    void aPlainQueuePassesAndIsToldItsLimit() throws Ungradable {
        GradeReport report = gradeFairly(
                Map.of(
                        Choice.LAST_TASK,
                        "7",
                        Choice.NEWS_ORDER,
                        "oldest",
                        Choice.NEWS_IN_ACKS,
                        "no",
                        Choice.TIME_ARITHMETIC,
                        "instant-plus"),
                1);

        assertThat(TextReport.of(report, Paint.PLAIN, "mine", 1).replaceAll("\\s+", " "))
                .contains("in part all members learn of a member that joins", "have 7 members", "least-sent");
    }

    @Test
    void missingRelaysAreNoMistakeBeforeTheirTaskButPreventAPass() throws Ungradable {
        GradeReport report = gradeFairly(Map.of(Choice.LAST_TASK, "4"), 1);

        assertThat(Result.of(report)).isEqualTo("not passed: 42.5 of 100. Task 5 is next");
        assertThat(report.withGuarantees(List.of()).works()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"6", "8"})
    void oneClaimInEachPingKeepsTheFirstPageWhoeverIsPingedFirst(String lastTask) throws Ungradable {
        Map<Choice, String> design = Map.of(
                Choice.LAST_TASK,
                lastTask,
                Choice.MESSAGE_FILL,
                "one-update",
                Choice.NEWCOMER,
                "next",
                Choice.ACTION_ORDER,
                "shuffled");

        GradeReport report = gradeFairly(BY_PAGE, design, 84, SuiteSettings.outcomesOnly());

        assertThat(report.passed()).isEqualTo(lastTask(design) >= TASKS_OF_A_PASS);
    }

    /** Its millions of calls can use up the CPU time, as the instructions warn, so it gets more here. */
    @Test
    @Tag("weekly")
    void theFastestIdleTimerBreaksNoRule() throws Ungradable {
        Map<Choice, String> design = Map.of(Choice.LAST_TASK, "10", Choice.IDLE_TIMERS, "every-2ms");
        SuiteSettings moreCpuTime = new SuiteSettings(Duration.ofMinutes(2), 0, false);

        assertThat(gradeFairly(Swim.LAB, design, 1, moreCpuTime).passed()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("fewDesigns")
    void aDesignWithAllTasksGetsFullPoints(Map<Choice, String> design, int seed) throws Ungradable {
        assertThat(gradeFairly(markingOf(seed), design, seed, SuiteSettings.outcomesOnly())
                        .score())
                .isEqualTo(Points.of(100));
    }

    @ParameterizedTest
    @MethodSource("manyDesigns")
    @Tag("weekly")
    void eachDesignGetsThePointsOfItsTasks(Map<Choice, String> design, int seed) throws Ungradable {
        assertThat(gradeFairly(markingOf(seed), design, seed, SuiteSettings.outcomesOnly())
                        .passed())
                .isEqualTo(lastTask(design) >= TASKS_OF_A_PASS);
    }

    /** The markings take turns, so a {@code firstSeed} that is one higher gives each design the other one. */
    private static Lab markingOf(int seed) {
        return seed % 2 == 0 ? BY_PAGE : Swim.LAB;
    }

    private static GradeReport gradeFairly(Map<Choice, String> design, int seed) throws Ungradable {
        return gradeFairly(Swim.LAB, design, seed, SuiteSettings.outcomesOnly());
    }

    private static GradeReport gradeFairly(Lab lab, Map<Choice, String> design, int seed, SuiteSettings settings)
            throws Ungradable {
        try (LoadedSubject subject = new Subjects()
                .load(new SubjectSources("design", lab, sources(design).files()))) {
            GradeReport report = new Grader(CheckCatalogue.of(lab), settings).grade(subject, seed, Optional.empty());
            assertThat(report.verdict()).as("%s", report.reason()).isEqualTo(Verdict.GRADED);
            assertThat(accusations(report, lastTask(design)))
                    .map(check ->
                            check.id() + ": " + check.message().orElseThrow().text())
                    .as("%s, seed %d", text(design), seed)
                    .isEmpty();
            // Six tasks and parts of later ones can reach the pass mark. The headline then names the missing task.
            if (report.hasEnoughPoints() && lastTask(design) < TASKS_OF_A_PASS) {
                assertThat(Result.of(report)).contains("Task " + (lastTask(design) + 1) + " prevents a pass");
            } else {
                assertThat(Result.of(report)).doesNotContain("mistake");
            }
            return report;
        }
    }

    private static List<CheckReport> accusations(GradeReport report, int lastTask) {
        List<CheckReport> all =
                new ArrayList<>(ItemReport.failures(report.items().subList(0, lastTask)));
        // Missing tasks 5 and 7 have the symptoms of mistakes A and F. Missing later tasks must have none.
        if (lastTask >= TASKS_OF_A_PASS) {
            report.failures().stream().filter(CheckReport::showsClassicMistake).forEach(all::add);
        }
        report.guarantees().stream()
                .filter(check -> !check.passed() && tasksNeededBy(check) <= lastTask)
                .forEach(all::add);
        return all;
    }

    /** The runs at scale need a queue that retires its updates, which the task after a pass brings. */
    private static int tasksNeededBy(CheckReport guarantee) {
        return Swim.LAB.decidesPass(guarantee.id())
                ? TASKS_OF_A_PASS
                : Swim.LAB.laterTask(guarantee.id()).map(Item::number).orElse(TASKS_OF_A_PASS + 1);
    }

    private static int lastTask(Map<Choice, String> design) {
        return Integer.parseInt(design.get(Choice.LAST_TASK));
    }

    static SubjectSources sources(Map<Choice, String> design) {
        String home = Choice.class.getPackageName();
        SortedMap<String, String> files = new TreeMap<>();
        for (Path file : CourseFolder.entries(Path.of("src/test/java", home.split("\\.")))) {
            files.put(file.getFileName().toString(), TextFile.read(file).replace(home, "gossipkit.exercise.swim"));
        }
        String empty = "CHOSEN = \"\"";
        assertThat(files.get("Design.java")).containsOnlyOnce(empty);
        files.compute("Design.java", (name, source) -> source.replace(empty, "CHOSEN = \"" + text(design) + "\""));
        return new SubjectSources("design", Swim.LAB, files);
    }

    /** The options that are not the usual ones. */
    private static String text(Map<Choice, String> design) {
        return new TreeMap<>(design)
                .entrySet().stream()
                        .filter(option -> option.getKey().options().indexOf(option.getValue()) != 0)
                        .map(Object::toString)
                        .collect(Collectors.joining(" "));
    }
}
