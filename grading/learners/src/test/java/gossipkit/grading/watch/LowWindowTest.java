package gossipkit.grading.watch;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.StepwiseGrader;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.text.Paint;
import java.util.ArrayList;
import java.util.List;
import org.jline.terminal.Size;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class LowWindowTest {

    private static GradeReport report;

    @BeforeAll
    static void gradeAMutant() throws Ungradable {
        Equipment equipment = Equipment.ofKit();
        try (LoadedSubject loaded = equipment.subjects().load("mutant:no-indirect-probe")) {
            report = new StepwiseGrader(equipment.grader(Swim.LAB))
                    .gradeNext(loaded, 1, Swim.item("indirect_probe"), () -> false)
                    .orElseThrow();
        }
    }

    @Test
    void at80By24TheEndOfEachDiagramStaysBesideEachHint() {
        Standing standing = Reports.graded(report);
        assertThat(standing.grades().failures())
                .anyMatch(check -> check.diagram().isPresent());

        for (CheckReport check : standing.grades().failures()) {
            for (String hint : check.hints()) {
                List<String> lines = new Screen("exercise", Paint.PLAIN).lines(standing, Size.of(80, 24));
                assertThat(lines).hasSizeLessThanOrEqualTo(24).allMatch(line -> line.length() <= 80);
                assertThat(String.join(" ", lines).replaceAll(" +", " ")).contains(check.id(), "found", hint);
                check.diagram().ifPresent(diagram -> assertThat(lines).contains("  " + lastLine(diagram.text(78))));
                standing = standing.after(new Event.Pressed(Key.HINT));
            }
            standing = standing.after(new Event.Pressed(Key.NEXT));
        }
    }

    @Test
    void theKeyForMoreShowsEveryLineThatATallWindowShows() {
        Standing standing = Reports.graded(report);
        Screen screen = new Screen("exercise", Paint.PLAIN);
        List<String> tall = screen.lines(standing, Size.of(80, 1_000));
        List<String> seen = new ArrayList<>();

        for (int page = 0; page < tall.size(); page++) {
            standing = standing.after(new Event.Pressed(Key.MORE));
            seen.addAll(screen.lines(standing, Size.of(80, 16)));
        }

        assertThat(seen).containsAll(tall).allMatch(line -> line.length() <= 80);
        assertThat(screen.afterItems(standing)).allMatch(line -> line.length() <= 80);
    }

    @Test
    void theSuspectLinesComeWithTheSecondHint() {
        String best = report.diagnosis().suspects().lines().get(0).toString();
        Standing first = Reports.graded(report);
        Standing second = first.after(new Event.Pressed(Key.HINT));
        Screen screen = new Screen("exercise", Paint.PLAIN);

        for (Size size : List.of(Size.of(80, 30), Size.of(80, 200))) {
            assertThat(String.join(" ", screen.lines(first, size))).doesNotContain(best);
            assertThat(String.join(" ", screen.lines(second, size))).contains("a guess", best);
        }
    }

    private static String lastLine(String text) {
        return text.lines().reduce((earlier, later) -> later).orElseThrow();
    }
}
