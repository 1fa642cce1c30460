package gossipkit.grading.report.platform;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.text.Feedback;
import gossipkit.grading.report.text.ReplayCommands;
import gossipkit.grading.report.text.ReportMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ReportFilesTest {

    private static final List<GradeReport> HOSTILE =
            List.of(Reports.graded(Reports.HOSTILE), Reports.ungraded(Verdict.NOT_COMPILED, Reports.HOSTILE));

    @Test
    void thePageStressesTheFinalMarkWhateverItsWords() {
        List<String> paragraphs = List.of("80 in all", "final mark: ask me");

        assertThat(ReportFiles.of(Reports.graded(), "exercise", 1, new Feedback(paragraphs, Optional.of(Points.of(80))))
                        .get("report.html"))
                .contains("\"quoted final\">80 in all<", "\"quoted\">final mark: ask me<");
        assertThat(ReportFiles.of(Reports.graded(), "exercise", 1, new Feedback(paragraphs))
                        .get("report.html"))
                .doesNotContain("quoted final");
    }

    @Test
    void aCommentReachesEachFormatWhateverTheMark() {
        Feedback feedback = new Feedback(List.of()).withComments(List.of("First line\nSecond line"));

        for (GradeReport report : List.of(Reports.losing(0), Reports.ungraded(Verdict.NOT_COMPILED, "why"))) {
            for (Optional<Points> mark : List.of(ReportMark.points(report), Optional.<Points>empty())) {
                assertThat(ReportFiles.of(report, ReplayCommands.inHandout("exercise"), 1, feedback, mark))
                        .hasSize(7)
                        .allSatisfy((name, text) ->
                                assertThat(text).as(name).containsPattern("First line(\n *|\\\\n)Second line"));
            }
        }
    }

    @Test
    void theFilesThatPeopleReadNameTheLearner() {
        Feedback feedback = new Feedback(List.of()).withLearners(Optional.of("Ada <Byron>"));

        Map<String, String> files = ReportFiles.of(Reports.graded(), "exercise", 1, feedback);

        assertThat(files.get("report.txt")).startsWith("Report for Ada <Byron>\n\n");
        assertThat(files.get("report.md")).startsWith("```text\nReport for Ada <Byron>\n```");
        assertThat(files.get("report.html"))
                .contains("<h1><span class=\"quoted\">Ada &lt;Byron&gt;<")
                .doesNotContain("From your instructor");
    }

    @Test
    void thePageLinksToItsFirstFailureInsteadOfRepeatingIt() {
        assertThat(ReportFiles.of(Reports.graded(), "exercise", 1).get("report.html"))
                .containsOnlyOnce("id=\"refutation.failed\"")
                .containsOnlyOnce("is shown above")
                .containsPattern("href=\"#refutation.failed\".*is shown above");
    }

    @Test
    void areTheSameInEveryLanguage() {
        Locale before = Locale.getDefault();
        Map<String, String> files = ReportFiles.of(Reports.graded(), "exercise", 1);
        try {
            // With digits, a decimal point and an i of their own.
            for (String language : List.of("ar-EG-u-nu-arab", "de-DE", "tr-TR", "hi-IN-u-nu-deva")) {
                Locale.setDefault(Locale.forLanguageTag(language));
                assertThat(ReportFiles.of(Reports.graded(), "exercise", 1))
                        .as(language)
                        .isEqualTo(files);
            }
        } finally {
            Locale.setDefault(before);
        }
    }

    @Test
    void canBeWrittenWhateverIsSaid(@TempDir Path folder) throws IOException {
        for (GradeReport report : HOSTILE) {
            Map<String, String> files = ReportFiles.of(report, Reports.HOSTILE, 3);
            files.forEach(new OutputFolder(folder)::write);
            for (Map.Entry<String, String> file : files.entrySet()) {
                assertThat(folder.resolve(file.getKey())).content().isEqualTo(file.getValue());
            }
        }
        try (var left = Files.list(folder)) {
            assertThat(left).hasSize(7);
        }
    }

    @Test
    void noTerminalAndNoBuildServerObeysThem() throws IOException {
        for (GradeReport report : HOSTILE) {
            for (Map.Entry<String, String> file :
                    ReportFiles.of(report, Reports.HOSTILE, 1).entrySet()) {
                List<String> texts = new ArrayList<>(List.of(file.getValue()));
                if (file.getKey().endsWith(".json")) {
                    addTexts(JsonMapper.builder().build().readTree(file.getValue()), texts);
                }
                assertThat(file.getValue()).as(file.getKey()).contains("hostile");
                for (String text : texts) {
                    assertThat(text.lines()).as(file.getKey()).noneMatch(ReportFilesTest::isCommand);
                    assertThat(text.codePoints()).as(file.getKey()).noneMatch(ReportFilesTest::isObeyed);
                }
            }
        }
    }

    /** As GitHub's runner sees it. */
    static boolean isCommand(String line) {
        String start = line.replaceFirst("(?U)^\\s+", "");
        return start.startsWith("::") || line.contains("##[");
    }

    private static boolean isObeyed(int character) {
        int type = Character.getType(character);
        return character != '\n'
                && (type == Character.CONTROL || type == Character.FORMAT || type == Character.SURROGATE);
    }

    private static void addTexts(JsonNode node, List<String> texts) {
        if (node.isString()) {
            texts.add(node.asString());
        }
        node.forEach(child -> addTexts(child, texts));
    }
}
