package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.Kit;
import gossipkit.grading.core.base.InheritedSettings;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.quiz.AnswerKey;
import gossipkit.grading.quiz.AnswerSheet;
import gossipkit.grading.quiz.Question;
import gossipkit.grading.quiz.QuizFiles;
import gossipkit.grading.quiz.QuizPage;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The long quiz of the lab swim. */
class KitQuizTest {

    private static final int QUESTIONS = 15;
    private static final int SAME_LETTER_MAX = 6;

    private final QuizFiles quiz = new QuizFiles(KitFolder.find(), Labs.flagship());
    private final List<Question> questions = QuizPage.read(quiz.page());
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    Path folder;

    @Test
    void hasFifteenQuestionsWithFourChoicesEach() {
        assertThat(questions).hasSize(QUESTIONS);
        assertThat(questions).extracting(Question::title).doesNotHaveDuplicates();
        assertThat(questions)
                .allSatisfy(question -> assertThat(question.choices().keySet()).containsExactly("a", "b", "c", "d"));
    }

    @Test
    void theSheetIsBlankAndHasALineForEachQuestion() throws IOException {
        assertThat(AnswerSheet.read(quiz.sheet(), questions)).isEmpty();
        assertThat(Files.readAllLines(quiz.sheet()))
                .containsSubsequence(questions.stream()
                        .map(question -> question.number() + ":")
                        .toList());
    }

    @Test
    void noLetterIsRightTooOften() {
        assumeThat(quiz.instructorsKey()).exists();
        // Reading it checks that it fits the questions, and explains every choice.
        Map<String, Long> letters = AnswerKey.read(quiz, questions).answers().stream()
                .collect(Collectors.groupingBy(AnswerKey.Answer::right, Collectors.counting()));

        assertThat(letters).containsOnlyKeys("a", "b", "c", "d");
        assertThat(letters.values()).allMatch(count -> count <= SAME_LETTER_MAX);
    }

    @Test
    void theLongestChoiceIsNotTheRightOneTooOften() {
        assumeThat(quiz.instructorsKey()).exists();
        List<AnswerKey.Answer> answers = AnswerKey.read(quiz, questions).answers();

        assertThat(questions)
                .filteredOn(
                        question -> answers.get(question.number() - 1).right().equals(longest(question)))
                .hasSizeLessThanOrEqualTo(SAME_LETTER_MAX);
    }

    private static String longest(Question question) {
        return question.choices().entrySet().stream()
                .max(Comparator.comparing(choice -> choice.getValue().length()))
                .orElseThrow()
                .getKey();
    }

    @Test
    void theFrenchPageAsksAsMuch() {
        List<Question> french = QuizPage.read(quiz.page().resolveSibling("QUIZ.fr.md"));

        assertThat(french).hasSameSizeAs(questions);
        assertThat(french)
                .allSatisfy(question -> assertThat(question.choices().keySet()).containsExactly("a", "b", "c", "d"));
    }

    @Test
    void theStatusSaysWhetherItIsPassed() throws IOException {
        assumeThat(quiz.instructorsKey()).exists();
        Path answers = folder.resolve("answers.txt");
        Files.writeString(
                answers,
                AnswerKey.read(quiz, questions).answers().stream()
                        .map(answer -> answer.number() + ": " + answer.right() + "\n")
                        .collect(Collectors.joining()));

        assertThat(kit("quiz", answers.toString())).isZero();
        assertThat(out.toString()).endsWith("  score 15 of 15, pass mark 70 %: passed\n");
        assertThat(kit("quiz")).isOne();
        assertThat(kit("quiz", folder.toString())).isEqualTo(2);
        Files.writeString(answers, "1 a\n");
        assertThat(kit("quiz", answers.toString())).isEqualTo(2);
        assertThat(err.toString()).endsWith("line 1: \"1 a\" is not an answer; write it like this: 1: b\n");
    }

    @Test
    void inALearnersKitTheStatusSaysWhetherAllIsAnswered() throws IOException {
        Files.createDirectories(folder.resolve("grading"));
        Files.createDirectories(folder.resolve("exercise/swim"));
        QuizFiles learners = new QuizFiles(new KitFolder(folder), quiz.lab());
        Files.copy(quiz.page(), learners.page());
        Files.copy(quiz.sheet(), learners.sheet());
        Files.copy(quiz.learnersKey(), learners.learnersKey());
        assertThat(kitIn(folder, "quiz")).isOne();
        Files.writeString(learners.sheet(), Files.readString(learners.sheet()).replaceAll(":\\n", ": a\n"));
        assertThat(kitIn(folder, "quiz")).isZero();
        assertThat(out.toString()).contains("0 of 15 questions answered; open: 1, 2,", "15 of 15 questions answered\n");
        assertThat(out.toString().split("-> ", 2)[0])
                .as("what is told before there is an answer")
                .contains("open: 1");
        assertThat(out.toString())
                .contains("  1. The speed of gossip: a is wrong\n", "  5. What the fanout bounds: a is wrong\n")
                .doesNotContain("6. Two claims");
    }

    @Test
    void aKitWithoutThePageSaysThatItHasNoQuiz() throws IOException {
        Files.createDirectories(folder.resolve("grading"));
        Files.createDirectories(folder.resolve("exercise"));

        assertThat(kitIn(folder, "quiz")).isEqualTo(2);
        assertThat(err.toString()).startsWith("kit: this kit has no quiz for the lab swim: there is no ");
    }

    private int kitIn(Path root, String... arguments) {
        String home = System.getProperty(InheritedSettings.HOME);
        System.setProperty(InheritedSettings.HOME, root.toString());
        try {
            return kit(arguments);
        } finally {
            if (home == null) {
                System.clearProperty(InheritedSettings.HOME);
            } else {
                System.setProperty(InheritedSettings.HOME, home);
            }
        }
    }

    private int kit(String... arguments) {
        CommandLine kit = Kit.commandLine(Equipment.ofKit());
        return kit.setOut(new PrintWriter(out)).setErr(new PrintWriter(err)).execute(arguments);
    }
}
