package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A check that starts several members shows the one that failed, not one that it only measures. */
@Tag("long")
class ShownRunTest {

    @Test
    void theDiagramEndsWithTheDeathThatWasWrong() throws Ungradable {
        GradeReport report = new Grader(CheckCatalogue.of(Swim.LAB), SuiteSettings.explaining())
                .grade(new Subjects().load("mutant:stale-timer-kills"), 1, Optional.of(Swim.item("dead_transition")));

        assertThat(report.failures())
                .filteredOn(check -> check.id().equals("dead_transition.a-timer-belongs-to-one-suspicion"))
                .singleElement()
                .satisfies(check -> assertThat(check.diagram().orElseThrow().text())
                        .contains("node5 SUSPECT@1", "node5: SUSPECT -> DEAD"));
    }
}
