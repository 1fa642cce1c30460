package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.TextReport;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A failure shows the member's state and what it printed, with the same bytes at home and in a sandbox. */
class FailureDetailsTest {

    @Test
    void aMemberThatKeepsWhatIsOverIsShownWithItsRumoursAndItsOutput() throws Ungradable {
        String text = textOf("rumour", "expire", "forgetWhatIsOver();", """
                System.out.println("peers: " + peers.size() + "\\n" + "é".repeat(3_000));
                """);

        assertThat(text)
                .containsPattern("state +ann holds +should hold\n +! \\w+ +hot +- +expired at \\d+ ms")
                .containsPattern("\\d+  > tick\\(\\.\\.\\.\\) of ann printed: peers: \\d\n +\\d+  >   é+\\.\\.\\.\n")
                .doesNotContain("Your program printed");
    }

    @Test
    @Tag("exhaustive")
    void whatAViewPrintsIsShownBesideTheView() throws Ungradable {
        String text = textOf("rumour", "hear", "return new TreeSet<>(held.keySet());", """
                System.err.println("asked");
                return new TreeSet<>();
                """);

        assertThat(text).contains("> held() printed: asked");
    }

    @Test
    @Tag("exhaustive")
    void aRunWithoutAClusterHasItsOutputUnderTheCall() throws Ungradable {
        String text = textOf("sets", "merge", "Dot added = new Dot(id, seen.highest(id) + 1);", """
                System.out.println("adding " + element);
                Dot added = new Dot(id, seen.highest(id) + 2);
                """);

        assertThat(text)
                .containsPattern("add\\((\\w+)\\).*\n +\\d+  > add\\(\\.\\.\\.\\) of \\w printed: adding \\1\n");
    }

    private static String textOf(String lab, String item, String text, String instead) throws Ungradable {
        try (BothIsolations both = new BothIsolations()) {
            GradeReport report = both.grade(both.referenceBut(lab, text, instead), Optional.of(item));
            return TextReport.of(report, Paint.PLAIN, lab, 1);
        }
    }
}
