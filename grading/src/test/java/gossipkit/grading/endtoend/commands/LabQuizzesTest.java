package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.quiz.AnswerKey;
import gossipkit.grading.quiz.QuizFiles;
import gossipkit.grading.quiz.QuizPage;
import gossipkit.grading.report.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code kit quiz} finds the quiz that is meant. */
class LabQuizzesTest {

    @TempDir
    private Path folder;

    @Test
    void aSheetIsGradedByTheQuizOfItsOwnLab() throws IOException {
        Lab sets = Labs.of("sets");
        Path sheet = solved(new QuizFiles(Checkout.KIT, sets));

        assertThat(KitRun.of("quiz", sheet).ending(0)).contains("quiz, lab sets", "score 5 of 5");
        String json = KitRun.of("quiz", sets, sheet, "--json").ending(0);
        Schemas.assertValid("quiz", json);
        assertThat(json).contains("\"exercise\": \"sets\"");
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

    private Path solved(QuizFiles quiz) throws IOException {
        String sheet = Files.readString(quiz.sheet());
        for (AnswerKey.Answer answer :
                AnswerKey.read(quiz, QuizPage.read(quiz.page())).answers()) {
            sheet = sheet.replaceAll("(?m)^" + answer.number() + ":$", "$0 " + answer.right());
        }
        return Files.writeString(folder.resolve("alice.txt"), sheet);
    }
}
