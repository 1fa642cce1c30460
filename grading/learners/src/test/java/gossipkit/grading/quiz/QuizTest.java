package gossipkit.grading.quiz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.report.text.Paint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuizTest {

    private static final String PAGE = """
            # Quiz

            Two questions.

            ## 1. Speed

            How fast?

            - a) As fast
              as can be.
            - b) *Not* `at` all.

            ## 2. Size

            How big?

            - a) Small.
            - b) Big.
            """;
    private static final String KEY = """
            { "answers": [
              { "number": 1, "title": "Speed", "right": "a", "why": { "a": "It runs.", "b": "It does not stand." } },
              { "number": 2, "title": "Size", "right": "b", "why": { "a": "It is not.", "b": "It is." } } ] }
            """;

    @TempDir
    Path root;

    private QuizFiles quiz;

    @BeforeEach
    void prepare() throws IOException {
        Files.createDirectories(root.resolve("exercise/swim"));
        Files.createDirectories(root.resolve("solution"));
        quiz = new QuizFiles(new KitFolder(root), Labs.flagship());
        Files.writeString(quiz.page(), PAGE);
        Files.writeString(quiz.instructorsKey(), KEY);
    }

    private QuizReport mark(String answers) throws IOException {
        Files.writeString(quiz.sheet(), answers);
        return QuizReport.of(quiz, quiz.sheet());
    }

    @Test
    void readsQuestionsWithTheirChoices() {
        assertThat(QuizPage.read(quiz.page())).extracting(Question::title).containsExactly("Speed", "Size");
        assertThat(QuizPage.read(quiz.page()).get(0).choices())
                .isEqualTo(Map.of("a", "As fast as can be.", "b", "*Not* `at` all."));
    }

    @Test
    void aPointForEachRightAnswer() throws IOException {
        assertThat(mark("1: a\n2: b\n").score()).isEqualTo(2);
        assertThat(mark("# mine\n\n  2 :B  \n1:b\n").score()).isOne();
        assertThat(mark("").score()).isZero();
    }

    @Test
    void seventyPercentPass() throws IOException {
        assertThat(mark("1: a\n2: b\n").passed()).isTrue();
        assertThat(mark("1: a\n2: a\n").passed()).isFalse();
    }

    @Test
    void explainsTheRightAnswerAndTheOneThatWasGivenButNoneBeforeThat() throws IOException {
        assertThat(QuizText.of(mark("1: b\n"), Paint.PLAIN)).endsWith("""
                  quiz, lab swim

                  1. Speed: b is wrong
                    b         Not at all.
                              -> It does not stand.
                    a         As fast as can be.
                              -> It runs.

                  1 of 2 questions answered; open: 2
                  score 0 of 2, pass mark 70 %: not passed
                """);
    }

    @Test
    void tellsProgramsTheSame() throws IOException {
        assertThat(QuizJson.of(mark("1: a\n")))
                .contains("\"marked\": true,\n  \"score\": 1,\n  \"maxScore\": 2,\n  \"passMark\": 70,\n "
                        + " \"passed\": false")
                .contains(
                        "\"open\": [\n    2\n  ]",
                        "\"answer\": \"a\",\n      \"right\": \"a\",\n      \"correct\": true")
                .doesNotContain("It is.");
    }

    @Test
    void aKitTellsNoAnswersThatItDoesNotHave() throws IOException {
        Files.delete(quiz.instructorsKey());
        QuizReport report = mark("1: b\n");

        assertThat(report.isMarked()).isFalse();
        assertThat(report.passed()).isFalse();
        assertThat(QuizText.of(report, Paint.PLAIN)).endsWith("""
                  1 of 2 questions answered; open: 2
                  The first questions are explained here as soon as you answer them. Your instructor has the other answers.
                """);
        assertThat(QuizJson.of(report)).doesNotContain("right", "correct", "score", "why");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "1: a\\n\\nb|line 3: \"b\" is not an answer; write it like this: 1: b",
                "1: ab|line 1: \"1: ab\" is not an answer; write it like this: 1: b",
                "1. a|line 1: \"1. a\" is not an answer; write it like this: 1: b",
                "# x\\n3: a|line 2: there is no question 3",
                "0: a|line 1: there is no question 0",
                "1: c|line 1: question 1 has no answer c, only a, b",
                "1: a\\n2: b\\n1: a|line 3: question 1 already has an answer, in line 1",
                "1:\\n1: a|line 2: question 1 already has an answer, in line 1",
            })
    void aLineThatIsNoAnswerIsNamed(String answers, String reason) {
        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(() -> mark(answers.replace("\\n", "\n")))
                .withMessage(quiz.sheet() + ", " + reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void readsASheetAsWindowsEditorsSaveIt(String encoding) throws IOException {
        Files.write(quiz.sheet(), "\ufeff# Zo\u00eb\r\n1: a\r\n2: b\r\n".getBytes(encoding));

        assertThat(QuizReport.of(quiz, quiz.sheet()).score()).isEqualTo(2);
    }

    @Test
    void aFileThatIsNotThereIsNamed() {
        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(() -> QuizReport.of(quiz, root.resolve("nobody.txt")))
                .withMessageStartingWith("no file " + root.resolve("nobody.txt"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "\"title\": \"Size\"|\"title\": \"Weight\"|the question \"2. Size\" stands beside the"
                        + " answer \"2. Weight\"",
                "\"number\": 2|\"number\": 3|the question \"2. Size\" stands beside the answer \"3. Size\"",
                ", \"b\": \"It is.\"||not every choice is explained in \"2. Size\"",
                "\"It is.\"|\" \"|not every choice is explained in \"2. Size\"",
                "\"right\": \"b\"|\"right\": \"c\"|no choice is right in \"2. Size\"",
            })
    void aKeyToAnotherQuizIsTheGradersFault(String good, String bad, String reason) throws IOException {
        assertThat(KEY).contains(good);
        Files.writeString(quiz.instructorsKey(), KEY.replace(good, bad == null ? "" : bad));

        assertThatExceptionOfType(GraderFault.class)
                .isThrownBy(() -> QuizReport.of(quiz, quiz.sheet()))
                .withMessage("the key does not fit the quiz: " + reason);
    }

    @Test
    void aPageWhoseNumbersOrLettersHaveAGapIsTheGradersFault() throws IOException {
        Files.writeString(quiz.page(), PAGE.replace("## 2.", "## 3."));
        assertThatExceptionOfType(GraderFault.class)
                .isThrownBy(() -> QuizReport.of(quiz, quiz.sheet()))
                .withMessageContaining("has 3 where 2");
        Files.writeString(quiz.page(), PAGE.replace("- b) Big", "- c) Big"));
        assertThatExceptionOfType(GraderFault.class)
                .isThrownBy(() -> QuizReport.of(quiz, quiz.sheet()))
                .withMessageContaining("has c where b");
    }
}
