package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.GuaranteeReport;
import gossipkit.grading.core.result.GuaranteeReport.State;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.TextReport;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a report says of a guarantee is true of the runs that were made. */
@Tag("ci")
class GuaranteeStatesTest {

    private static final Lab LAB = Labs.of("versions");
    private static final String FILE = "VersionedRegister.java";
    private static final String DELETE = "return answer(seen, happen(seen));";
    private static final String WIPING_DELETE = "return answer(seen, happen(known));";

    @Test
    void aLaterTaskThatBreaksAGuaranteeIsNamedAndDoesNotCostThePass() throws Ungradable {
        GradeReport report = gradeWith(DELETE, WIPING_DELETE);

        assertThat(text(report))
                .startsWith("passed")
                .contains("in part     no write is lost", "broken with task 6 (delete); this does not prevent a pass");
    }

    @Test
    void anExceptionInALaterTaskIsNamedAndDoesNotCostThePass() throws Ungradable {
        assertThat(text(gradeWith(DELETE, "throw new IllegalStateException();")))
                .startsWith("passed")
                .contains("not judged with task 6");
    }

    @Test
    void aTaskThatIsNotBegunIsNotRun() throws Ungradable {
        GradeReport report = gradeWith(DELETE, "return seen; // TODO 6: delete");

        assertThat(report.passed()).isTrue();
        assertThat(report.guarantees()).map(CheckReport::id).isNotEmpty().noneMatch(id -> id.endsWith("-with-delete"));
    }

    @Test
    void aTodoThatWasLeftInWorkingCodeHidesNothing() throws Ungradable {
        assertThat(text(gradeWith(DELETE, WIPING_DELETE + " // TODO 6: delete")))
                .contains("broken with task 6");
    }

    @Test
    void aGuaranteeDoesNotHoldBesideABrokenRuleThatItNeeds() throws Ungradable {
        GradeReport whole = gradeWith(DELETE, WIPING_DELETE);

        GradeReport withoutLaterRuns = whole.withGuarantees(whole.decidingGuarantees());

        assertThat(text(withoutLaterRuns)).startsWith("passed").contains("at risk     no write is lost");
    }

    @Test
    void anExceptionBreaksNoGuaranteeIsToldOnceAndPreventsThePass() throws Ungradable {
        GradeReport report = gradeWith("living.put(write, value);", "throw new IllegalStateException();");

        assertThat(GuaranteeReport.of(report)).map(GuaranteeReport::state).containsOnly(State.NOT_SHOWN);
        assertThat(report.diagnosis().guaranteeFailures()).hasSize(1);
        assertThat(report.works()).isFalse();
        assertThat(text(report)).doesNotContain("BROKEN", "breaks");
    }

    @Test
    void aLaterTaskThatUsesUpAllStepsDoesNotCostThePass() throws Ungradable {
        Subjects subjects = new Subjects();
        CheckCatalogue catalogue = CheckCatalogue.of(LAB);
        try (LoadedSubject subject = subjects.load(subjects.reference(LAB).sources())) {
            GradeReport report = new Grader(catalogue, SuiteSettings.outcomesOnly())
                    .grade(subject, 1, Optional.empty(), (done, total) -> {
                        if (done == catalogue.base().size()) {
                            subject.budget().spendSteps(Limits.STEPS_OF_TASK);
                        }
                    });

            assertThat(subject.budget().stepsOfTask()).isGreaterThan(Limits.STEPS_OF_TASK);
            assertThat(report.passed()).isTrue();
        }
    }

    @Test
    void aTaskThatACourseDropsIsNotRun() {
        assertThat(CheckCatalogue.of(LAB.without(List.of("delete"))).guarantees())
                .map(CheckInfo::id)
                .anyMatch(id -> id.endsWith("-with-restart"))
                .noneMatch(id -> id.endsWith("-with-delete"));
    }

    private static GradeReport gradeWith(String before, String after) throws Ungradable {
        Subjects subjects = new Subjects();
        SortedMap<String, String> files =
                new TreeMap<>(subjects.reference(LAB).sources().base().files());
        assertThat(files.get(FILE)).containsOnlyOnce(before);
        files.put(FILE, files.get(FILE).replace(before, after));
        try (LoadedSubject subject = subjects.load(new SubjectSources("mine", LAB, files))) {
            return new Grader(CheckCatalogue.of(LAB), SuiteSettings.outcomesOnly()).grade(subject, 1, Optional.empty());
        }
    }

    private static String text(GradeReport report) {
        return TextReport.of(report, Paint.PLAIN, "mine", 1);
    }
}
