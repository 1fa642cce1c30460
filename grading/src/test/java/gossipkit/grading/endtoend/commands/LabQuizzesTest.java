package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.quiz.AnswerKey;
import gossipkit.grading.quiz.AnswerSheet;
import gossipkit.grading.quiz.Question;
import gossipkit.grading.quiz.Quiz;
import gossipkit.grading.quiz.QuizPage;
import gossipkit.grading.quiz.QuizReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every lab has a quiz, and {@code kit quiz} finds the one that is meant. */
class LabQuizzesTest {

    @TempDir
    private Path folder;

    static List<Quiz> quizzes() {
        return Labs.all().stream().map(lab -> new Quiz(Checkout.KIT, lab)).toList();
    }

    @ParameterizedTest
    @MethodSource("quizzes")
    void hasFiveQuestionsOrMoreAndABlankSheetThatNamesItsLab(Quiz quiz) {
        List<Question> questions = QuizPage.read(quiz.page());

        assertThat(questions)
                .hasSizeGreaterThanOrEqualTo(5)
                .allSatisfy(question -> assertThat(question.choices()).containsOnlyKeys("a", "b", "c", "d"));
        assertThat(AnswerSheet.read(quiz.sheet(), questions)).isEmpty();
        assertThat(AnswerSheet.labOf(quiz.sheet())).contains(quiz.lab().id());
    }

    @ParameterizedTest
    @MethodSource("quizzes")
    void theRightLettersPassAndOneLetterForAllDoesNot(Quiz quiz) throws IOException {
        assertThat(QuizReport.of(quiz, solved(quiz)).passed()).isTrue();
        for (String letter : List.of("a", "b", "c", "d")) {
            Path sheet = Files.writeString(
                    folder.resolve("same.txt"), Files.readString(quiz.sheet()).replaceAll("(?m):$", ": " + letter));

            assertThat(QuizReport.of(quiz, sheet).passed()).isFalse();
        }
    }

    @Test
    void aSheetIsGradedByTheQuizOfItsOwnLab() throws IOException {
        Lab sets = Labs.of("sets");
        Path sheet = solved(new Quiz(Checkout.KIT, sets));

        assertThat(KitRun.of("quiz", sheet).ending(0)).contains("quiz, lab sets", "score 5 of 5");
        assertThat(KitRun.of("quiz", sets, sheet, "--json").ending(0)).contains("\"exercise\": \"sets\"");
        assertThat(KitRun.of("quiz", "seal", sheet).ending(2)).contains("the lab sets, not seal");
    }

    @Test
    void aBlankSheetSaysWhereToAnswerAndGivesNothingAway() {
        assertThat(KitRun.of("quiz", "rumour").ending(1))
                .contains("exercise/rumour/quiz.txt", "0 of 5 questions answered")
                .doesNotContain("->");
    }

    @Test
    void aMisspeltLabGetsTheListOfLabs() {
        assertThat(KitRun.of("quiz", "rumor").ending(2)).contains("no lab \"rumor\"", "rumour");
    }

    private Path solved(Quiz quiz) throws IOException {
        String sheet = Files.readString(quiz.sheet());
        for (AnswerKey.Answer answer :
                AnswerKey.read(quiz, QuizPage.read(quiz.page())).answers()) {
            sheet = sheet.replaceAll("(?m)^" + answer.number() + ":$", "$0 " + answer.right());
        }
        return Files.writeString(folder.resolve("alice.txt"), sheet);
    }
}
