package gossipkit.grading.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.cli.LastGrades;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Sources;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.SubjectOrigin;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.Result;
import gossipkit.grading.report.text.TextReport;
import gossipkit.tests.swim.history.Histories;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

@Tag("ci")
class ItemTestsTest {

    private static final SubjectLoader FORGETFUL = subject -> known("mutant:no-indirect-probe");
    private static final SubjectLoader BROKEN = subject -> {
        throw new Ungradable(Verdict.NOT_COMPILED, subject.name(), "GossipProtocol.java:3: ';' expected");
    };

    @TempDir
    private Path cache;

    private LastGrades grades() {
        return new LastGrades(cache.resolve("grades"));
    }

    private static LoadedSubject known(String subject) throws Ungradable {
        return new Subjects().load(subject);
    }

    @Test
    void eachCheckIsATest() {
        assertThat(run(subject -> known("solution"), Swim.item("leave")))
                .hasSize(CheckCatalogue.of(Swim.LAB).of(Swim.item("leave")).size())
                .allSatisfy((check, failure) -> assertThat(failure).isEmpty());
    }

    @Test
    void aTaskOfAMissingBonusNamesItsFile() {
        assertThatThrownBy(() -> testsOf(FORGETFUL).tests(Swim.item("auto_tune"), true))
                .hasMessageContaining("there is no AdvancedGossipProtocol.java");
    }

    @Test
    void oneThatFailsSaysWhatTheGraderSays() {
        Throwable thrown = runOnly(FORGETFUL, "indirect_probe.silence-asks-the-relays");

        assertThat(thrown.toString())
                .contains("indirect_probe.silence-asks-the-relays  FAILED  essential")
                .contains("rule P4", "found     no PingReq", "node1 with scripted peers", "hint ")
                .contains("replay    grading/kit replay indirect_probe.silence-asks-the-relays~1~");
        assertThat(thrown.getMessage()).hasLineCount(1).contains("P4, expected ", "found no PingReq");
    }

    @Test
    void failuresAfterTheFirstHaveTwoLinesWithTheirReplayCommand() {
        List<Map.Entry<String, String>> failures = run(FORGETFUL, Swim.item("indirect_probe")).entrySet().stream()
                .filter(test -> !test.getValue().isEmpty())
                .toList();

        assertThat(failures.get(0).getValue()).contains("rule P4", "node1 with scripted peers", "hint ");
        assertThat(failures.stream().skip(1))
                .isNotEmpty()
                .allSatisfy(test -> assertThat(test.getValue())
                        .hasLineCount(2)
                        .startsWith("CheckFailure: " + test.getKey() + "  FAILED: ")
                        .endsWith("grading/kit replay " + test.getKey() + " exercise"));
    }

    @Test
    void aTaskThatIsNotWrittenFailsOnceUnlessItIsChosen() {
        assertThat(outcomes(testsOf(new Subjects()), "bootstrap", true)).hasOnlyElementsOfType(CheckFailure.class);

        ItemTests tests = testsOf(new Subjects());
        for (String task : List.of("bootstrap", "indirect_probe")) {
            List<Throwable> outcomes = outcomes(tests, task, false);
            assertThat(outcomes.get(0)).isInstanceOf(CheckFailure.class).hasMessageStartingWith("not written yet");
            assertThat(outcomes.stream().skip(1)).isNotEmpty().hasOnlyElementsOfType(TestAbortedException.class);
        }
    }

    @Test
    void aLineThatThrowsFailsOneTestOfItsTask() {
        SubjectLoader throwing = starter -> {
            SortedMap<String, String> files = new TreeMap<>(starter.base().files());
            files.replaceAll((name, text) ->
                    text.replaceFirst("class GossipProtocol [^{]*\\{", "$0 int broken = Integer.parseInt(\"x\");"));
            return new Subjects().load(new SubjectSources(starter.name(), starter.lab(), files));
        };

        List<Throwable> outcomes = outcomes(testsOf(throwing), "bootstrap", false);

        assertThat(outcomes.get(0)).isInstanceOf(CheckFailure.class).hasMessageContaining("NumberFormatException");
        assertThat(outcomes.stream().skip(1)).isNotEmpty().hasOnlyElementsOfType(TestAbortedException.class);
    }

    @Test
    void aBugAfterATaskThatIsNotWrittenIsShownInShort() {
        ItemTests tests = testsOf(starter -> {
            SubjectSources forgetful = new Subjects().find("mutant:no-indirect-probe");
            SortedMap<String, String> files = new TreeMap<>(forgetful.files());
            String todo = "$0 if (true) throw new UnsupportedOperationException(\"TODO 1\");";
            files.compute(Swim.FILE, (name, text) -> text.replaceFirst("> bootstrap\\(.*\\{", todo));
            return new Subjects().load(new SubjectSources(starter.name(), starter.lab(), files));
        });
        assertThat(outcomes(tests, "bootstrap", false).get(0)).hasMessageStartingWith("not written yet");

        assertThat(outcomes(tests, "indirect_probe", false).get(0).toString())
                .contains("P4, expected")
                .hasLineCount(2);
    }

    @Test
    void aLaterTaskNeitherCompilesNorPlaysTheHistoriesAgain() throws Ungradable {
        SubjectOrigin plain = known("solution").origin().orElseThrow();
        AtomicInteger compilations = new AtomicInteger();
        AtomicInteger members = new AtomicInteger();
        SubjectOrigin.Loader counting =
                classes -> plain.loader().load(classes).wrapped((instances, part) -> arguments -> {
                    members.incrementAndGet();
                    return instances.make(arguments);
                });
        ItemTests tests = testsOf(subject -> {
            compilations.incrementAndGet();
            return LoadedSubject.from(new SubjectOrigin(plain.sources(), plain.compiled(), counting));
        });
        outcomes(tests, "bootstrap", false);
        members.set(0);

        assertThat(outcomes(tests, "leave", false)).containsOnlyNulls();
        assertThat(compilations).hasValue(1);
        assertThat(members).hasValueBetween(1, Histories.COUNT - 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rumour", "mutant:last-writer-wins"})
    void aWholeRunFailsOnceInATaskAndEndsAsTheGradeDoes(String code) throws Ungradable {
        Lab lab = new Subjects().parse(code).lab();
        CheckCatalogue checks = CheckCatalogue.of(lab);
        ItemTests tests = new ItemTests(new Subjects().starter(lab), starter -> known(code), checks, grades());
        for (Item task : Stream.concat(lab.exercise().items().stream(), Stream.of(Item.GUARANTEES))
                .filter(item -> !checks.of(item).isEmpty())
                .toList()) {
            assertThat(tests.finish(false)).as("the end of a partial run").isEmpty();
            assertThat(tests.tests(task, false).map(test -> Assertions.catchThrowable(test.getExecutable()::execute)))
                    .filteredOn(CheckFailure.class::isInstance)
                    .hasSizeLessThan(2);
        }

        GradeReport grade = new Grader(checks, SuiteSettings.explaining()).grade(known(code), 1, Optional.empty());
        assertThat(tests.finish(false)).containsOnlyOnce("    found ");
        assertThat(tests.finish(false))
                .endsWith("\n" + lab + ": " + Result.of(grade) + "\n" + TextReport.score(grade, Paint.PLAIN)
                        + "\n  Next: " + Result.next(grade).orElseThrow() + "\n");
    }

    private ItemTests testsOf(SubjectLoader loader) {
        return new ItemTests(new Subjects().starter(Swim.LAB), loader, CheckCatalogue.of(Swim.LAB), grades());
    }

    private static List<Throwable> outcomes(ItemTests tests, String task, boolean chosen) {
        return tests.tests(Swim.item(task), chosen)
                .map(test -> Assertions.catchThrowable(test.getExecutable()::execute))
                .toList();
    }

    @Test
    void aTodoIsNeverABrokenRule() {
        String unfinished = Sources.doNothingBut(
                        "bootstrap(List<Address> seeds) {\n        throw new UnsupportedOperationException(\"TODO 1\");",
                        "bootstrap(List<Address> seeds) {\n        return List.of();")
                // The check comes to bootstrap only if the member knows itself.
                .replace("InstantSource clock) {}", """
                        InstantSource clock) {
                            self = new Member(
                                    selfId, gossipkit.swim.MemberState.ALIVE, 0, selfAddress, Map.of(), clock.instant());
                        }
                        private final Member self;""")
                .replace("allMembers() {\n        return List.of();", "allMembers() {\n        return List.of(self);");
        Subjects subjects = new Subjects();
        SubjectLoader loader = subject -> subjects.load(Sources.subject(unfinished));

        assertThat(runOnly(loader, "ping_ack.null-is-refused-and-changes-nothing")
                        .toString())
                .contains("  NOT WRITTEN\n    found     not written yet: TODO 1 (GossipProtocol.java:")
                .doesNotContain("rule", "hint");
    }

    @Test
    void aRedTestLeadsToTheFailingCallAndTheNextHint() {
        Throwable thrown = runOnly(FORGETFUL, "indirect_probe.silence-asks-the-relays");

        assertThat(thrown.toString())
                .contains("next hint: grading/kit replay indirect_probe.silence-asks-the-relays")
                .endsWith(" --hint 2");
        assertThat(thrown.getStackTrace())
                .singleElement()
                .asString()
                .matches(".*GossipProtocol.handleTimer\\(GossipProtocol.java:\\d+\\)");
    }

    @Test
    void aRedTestStaysTheLastFailureAfterAGreenOne() {
        runOnly(FORGETFUL, "indirect_probe.silence-asks-the-relays");

        assertThat(runOnly(FORGETFUL, "ping_ack.null-is-refused-and-changes-nothing"))
                .isNull();
        assertThat(grades().file()).content().hasLineCount(1).contains("\tindirect_probe.silence-asks-the-relays~1~");
    }

    @Test
    void oneTestRunsOnlyItsCheck() {
        AtomicInteger members = new AtomicInteger();
        SubjectLoader counting = subject -> known("solution").wrapped((instances, part) -> arguments -> {
            members.incrementAndGet();
            return instances.make(arguments);
        });

        assertThat(runOnly(counting, "ping_ack.null-is-refused-and-changes-nothing"))
                .isNull();
        assertThat(members).hasValue(1);
    }

    private Throwable runOnly(SubjectLoader loader, String check) {
        DynamicTest chosen = new ItemTests(
                        new Subjects().starter(Swim.LAB), loader, CheckCatalogue.of(Swim.LAB), grades())
                .tests(CheckCatalogue.of(Swim.LAB).check(check).orElseThrow().item(), true)
                .filter(test -> test.getDisplayName().equals(check))
                .findFirst()
                .orElseThrow();
        return Assertions.catchThrowable(chosen.getExecutable()::execute);
    }

    @Test
    void whatCannotBeGradedFailsWithItsVerdict() {
        ItemTests tests = new ItemTests(new Subjects().starter(Swim.LAB), BROKEN, Swim.checks(), grades());

        assertThatThrownBy(() -> tests.tests(Swim.item("leave"), true))
                .isInstanceOf(AssertionFailedError.class)
                .hasMessage("not graded: it does not compile:\n  GossipProtocol.java:3: ';' expected");
        assertThatThrownBy(() -> tests.tests(Swim.item("bootstrap"), true))
                .hasMessage("not graded: it does not compile: the lab's first failure says why");
        assertThat(tests.finish(false))
                .contains("does not compile", "0.0 of 100")
                .doesNotContain("Next");
    }

    @Test
    void aLabThatIsNotBegunIsSkippedOrFailsInOneLine() {
        assertThatThrownBy(ItemTests.notBegun(Swim.LAB, false).getExecutable()::execute)
                .isInstanceOf(TestAbortedException.class)
                .hasMessage("you have not begun the lab swim: see exercise/swim/README.md");
        assertThatThrownBy(ItemTests.notBegun(Swim.LAB, true).getExecutable()::execute)
                .isInstanceOf(AssertionFailedError.class)
                .hasMessage("you have not begun any lab: README.md says how to start");
    }

    /** What each test fails with; nothing if it passes. */
    private Map<String, String> run(SubjectLoader subjects, Item item) {
        Map<String, String> failures = new LinkedHashMap<>();
        new ItemTests(new Subjects().starter(Swim.LAB), subjects, CheckCatalogue.of(Swim.LAB), grades())
                .tests(item, true)
                .forEach(test -> {
                    Throwable thrown = Assertions.catchThrowable(test.getExecutable()::execute);
                    failures.put(test.getDisplayName(), thrown == null ? "" : thrown.toString());
                });
        return failures;
    }

    @Test
    void eachFailedCheckOfAMutantIsRedAndOnlyOneIsShownInFull() throws Ungradable {
        Subject mutant = new Subjects().parse("mutant:no-indirect-probe");
        ItemTests tests = new ItemTests(mutant, new Subjects(), CheckCatalogue.of(Swim.LAB), grades());

        assertThat(outcomes(tests, "indirect_probe", false))
                .filteredOn(Objects::nonNull)
                .hasSizeGreaterThan(2)
                .hasOnlyElementsOfType(CheckFailure.class)
                .filteredOn(thrown -> thrown.toString().lines().count() > 2)
                .hasSize(1);
    }

    @Test
    void adviceIsSkippedAndNotRed() {
        Lab lab = CourseLabs.of("swim", "rules: false");
        SubjectLoader careless = starter -> new Subjects()
                .load(new SubjectSources(
                        starter.name(),
                        lab,
                        new Subjects().find("mutant:a-newcomer-shifts-the-turn").files()));
        ItemTests tests = new ItemTests(new Subjects().starter(lab), careless, CheckCatalogue.of(lab), grades());

        assertThat(outcomes(tests, "probe_cycle", true))
                .filteredOn(Objects::nonNull)
                .isNotEmpty()
                .allSatisfy(thrown -> assertThat(thrown)
                        .isInstanceOf(TestAbortedException.class)
                        .hasMessageContaining("advice: "));
    }

    @ParameterizedTest
    @CsvSource({"stale-claims-bump, dead_transition", "keeps-probing-after-leave, leave"})
    void withThePagesPropertiesTheRedTestsAreTheFailuresOfTheGrade(String mutant, String task) throws Ungradable {
        Lab lab = CourseLabs.of("swim", "rules: page");
        SubjectSources code = new SubjectSources(
                "swim", lab, new Subjects().find("mutant:" + mutant).files());
        SubjectLoader loader = starter -> new Subjects().load(code);
        ItemTests tests = new ItemTests(new Subjects().starter(lab), loader, CheckCatalogue.of(lab), grades());
        GradeReport report = new Grader(CheckCatalogue.of(lab), SuiteSettings.outcomesOnly())
                .grade(loader.load(code), 1, lab.item(task));

        assertThat(outcomes(tests, task, true))
                .filteredOn(CheckFailure.class::isInstance)
                .hasSameSizeAs(report.failures());
    }
}
