package gossipkit.grading.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.search.Subjects;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplayLastTest {

    private static final String CHECK = "hear.news-is-delivered-once";

    private LearnersFolder folder;
    private LastGrades grades;

    @BeforeEach
    void handOut(@TempDir Path root) throws IOException {
        folder = new LearnersFolder(root);
        folder.answerNothing();
        grades = LastGrades.of(folder.kit());
    }

    @Test
    void theShortCommandRepeatsTheRunOfTheGrade(@TempDir Path out) {
        String report = folder.run("grade --task hear --seed 5 --out " + out).ending(1);
        String command = report.replaceFirst("(?s).*? grading/kit (replay [^\n]*).*", "$1");
        String replayed = folder.run(command).ending(1);

        assertThat(command).isEqualTo("replay " + CHECK + " rumour");
        assertThat(report).contains(replayed.substring(0, replayed.indexOf(command)));
        assertThat(folder.run(command + " --seed 2").ending(1)).contains(CHECK + "~2~");
        assertThat(out.resolve("report.txt")).content().contains("replay " + CHECK + "~5~");
        assertThat(out.resolve("report.json")).content().contains(CHECK + "~5~");
    }

    @Test
    void lastRepeatsEachFailureAndDrawsTheFirst() {
        folder.run("grade --task hear");

        assertThat(folder.run("replay last").ending(1))
                .startsWith("  " + CHECK + "  FAILED")
                .contains(" still fail:\n", "    hear.own-news-is-delivered-too  FAILED")
                .containsOnlyOnce("    replay    ");
    }

    @Test
    void aGradeOfOneItemKeepsTheRunsOfOthers() {
        folder.run("grade --task hear --seed 5");
        folder.run("grade --task known");
        Subject own = new Subjects(folder.kit()).parse("rumour");

        assertThat(grades.failure(own, CHECK))
                .hasValueSatisfying(token -> assertThat(token.seed()).isEqualTo(5));
        assertThat(folder.run("replay last").ending(1)).startsWith("  known.").doesNotContain(CHECK);
    }

    @Test
    void withoutAStoredGradeLastSaysWhatToDo() throws IOException {
        Files.createDirectories(grades.file().getParent());
        Files.writeString(grades.file(), "damaged\n%zz\trumour\t\t\t\n");

        assertThat(folder.run("replay last").ending(2)).contains("first run grading/kit grade LAB");
    }

    @Test
    void whereNothingCanBeStoredTheReportKeepsItsTokens() throws IOException {
        Files.createDirectories(grades.file());

        assertThat(folder.run("grade --task hear").ending(1)).contains("grading/kit replay " + CHECK + "~1~");
    }

    @Test
    void aCommonExceptionGetsItsOwnHint() throws IOException {
        folder.answerNothing();
        folder.edit(LearnersFolder.RUMOUR, "publish\\(Rumour rumour\\) \\{", "$0 publish(rumour);");

        assertThat(folder.run("replay hear.own-news-is-delivered-too").ending(1))
                .contains("calls itself")
                .containsPattern("StackOverflowError:\\s+publish\\s+\\(\\w+\\.java:\\d+\\)\\s+repeats");
    }
}
