package gossipkit.grading.core.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.jqwik.AfterTrySpecimens;
import gossipkit.grading.core.engine.jqwik.BeforePropertySpecimens;
import gossipkit.grading.core.engine.teacher.TeacherSpecimens;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TeachersPropertyTest {

    private static final Lab LAB = Labs.of("versions");

    private final CheckCatalogue catalogue = new CheckCatalogue(LAB, List.of(TeacherSpecimens.class), List.of());
    private final Subjects subjects = new Subjects();

    @Test
    void theReportShowsTheShrunkTryAlone() throws Ungradable {
        CheckResult result = run(correctCode(), "fails-from100");

        assertThat(result.failure().orElseThrow().found()).startsWith("100");
        assertThat(CheckReport.of(result).diagram().orElseThrow().text()).containsOnlyOnce("write(");
    }

    @Test
    void anOlderTokenReplaysItsOwnArguments() throws Ungradable {
        Replay replay = new Replay(catalogue, new KillSwitch(KillSwitch.limit()));
        try (LoadedSubject subject = correctCode()) {
            assertThat(replay.run(subject, new Token("overwrite.fails-from100", 1, "[777]"))
                            .failure()
                            .orElseThrow()
                            .found())
                    .startsWith("777");
            assertThat(replay.run(subject, new Token("overwrite.fails-from100", 1, "[7]"))
                            .passed())
                    .isTrue();
        }
    }

    @Test
    void aCheckThatThrowsOnTheReferenceTooBlamesNoLearner() throws Ungradable {
        assertThatThrownBy(() -> run(correctCode(), "throws-on-any-code"))
                .isInstanceOf(GraderFault.class)
                .hasMessageContaining("fails on the reference too");
        assertThat(run(subjects.load("solution:versions"), "throws-on-any-code").outcome())
                .isEqualTo(Outcome.FAILED);
    }

    @Test
    void anObjectOfTheFirstTryStillAnswersInTheLast() throws Ungradable {
        assertThat(run(correctCode(), "calls-the-first-object-at-the-end").passed())
                .isTrue();
    }

    @Test
    @Tag("ci")
    void earlierTriesDoNotFillTheSandboxAndASharedObjectStays() throws Ungradable {
        SubjectSources large = referenceWith("private final byte[] buffer = new byte[500_000];");
        try (IsolatedSubjects sandbox = IsolatedSubjects.start()) {
            assertThat(run(sandbox.loadUnguarded(referenceWith("")), "calls-the-first-object-at-the-end")
                            .failure())
                    .isEmpty();
            assertThat(run(sandbox.loadUnguarded(large), "makes-many-objects").failure())
                    .isEmpty();
            assertThat(run(sandbox.loadUnguarded(large), "calls-the-first-object-in-each-try")
                            .failure())
                    .isEmpty();
        }
    }

    @Test
    void anAssertionAfterTheTryHidesNoTodo() throws Ungradable {
        CheckCatalogue checks = new CheckCatalogue(LAB, List.of(AfterTrySpecimens.class), List.of());
        try (LoadedSubject starter = subjects.load("versions")) {
            assertThat(new Suite(checks, SuiteSettings.explaining())
                            .run(starter, 1, checks.checks(), Progress.NONE)
                            .checks())
                    .singleElement()
                    .matches(result -> result.failure().flatMap(Failure::todo).isPresent());
        }
    }

    @Test
    @Tag("ci")
    void theStateAfterAStackOverflowIsNotTakenForNondeterminism() throws Ungradable {
        SortedMap<String, String> files = new TreeMap<>(referenceWith("").files());
        files.replaceAll((name, text) -> text.replace("living.put(event, value);", "write(seen, value);"));
        CheckCatalogue checks = new CheckCatalogue(LAB, List.of(BeforePropertySpecimens.class), List.of());
        try (IsolatedSubjects sandbox = IsolatedSubjects.start();
                LoadedSubject recursive = sandbox.loadUnguarded(new SubjectSources("ada", LAB, files))) {
            assertThat(new Grader(checks, SuiteSettings.explaining())
                            .grade(recursive, 1, LAB.item("overwrite"))
                            .verdict())
                    .isEqualTo(Verdict.GRADED);
        }
    }

    private LoadedSubject correctCode() throws Ungradable {
        return subjects.load(referenceWith(""));
    }

    private SubjectSources referenceWith(String field) throws Ungradable {
        SortedMap<String, String> files =
                new TreeMap<>(subjects.reference(LAB).sources().files());
        files.compute(LAB.exercise().file(), (name, text) -> text.substring(0, text.lastIndexOf('}')) + field + "}");
        return new SubjectSources("ada", LAB, files);
    }

    private CheckResult run(LoadedSubject subject, String name) {
        try (subject) {
            List<CheckInfo> one = List.of(catalogue.check("overwrite." + name).orElseThrow());
            return new Suite(catalogue, SuiteSettings.explaining())
                    .run(subject, 1, one, Progress.NONE)
                    .checks()
                    .get(0);
        }
    }
}
