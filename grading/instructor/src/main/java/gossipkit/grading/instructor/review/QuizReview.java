package gossipkit.grading.instructor.review;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.authoring.Flaw;
import gossipkit.grading.quiz.AnswerKey;
import gossipkit.grading.quiz.AnswerSheet;
import gossipkit.grading.quiz.Question;
import gossipkit.grading.quiz.QuizFiles;
import gossipkit.grading.quiz.QuizPage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Checks for {@code kit verify} that a quiz's questions, answer key and blank answer sheet fit each other. */
final class QuizReview {

    private static final String REQUIREMENT = "the quiz fits its answers";
    private static final int QUESTIONS_MIN = 5;
    private static final Set<String> LETTERS = Set.of("a", "b", "c", "d");
    private static final int PERCENT = 100;

    private final QuizFiles quiz;
    private final List<Flaw> flaws = new ArrayList<>();

    private QuizReview(QuizFiles quiz) {
        this.quiz = quiz;
    }

    static Finding review(KitFolder kit, Lab lab) {
        QuizFiles quiz = new QuizFiles(kit, lab);
        if (!quiz.exists()) {
            return Finding.of(REQUIREMENT, LabReview.NONE, List.of());
        }
        QuizReview review = new QuizReview(quiz);
        Optional<List<Question>> questions = review.read(quiz.page(), () -> QuizPage.read(quiz.page()));
        questions.ifPresent(review::reviewQuestions);
        questions.ifPresent(review::reviewKey);
        questions.ifPresent(review::reviewSheet);
        return Finding.of(REQUIREMENT, questions.map(List::size).orElse(0) + " questions", review.flaws);
    }

    private <T> Optional<T> read(Path file, Supplier<T> reader) {
        try {
            return Optional.of(reader.get());
        } catch (GraderFault | UsageError wrong) {
            flaws.add(new Flaw(file, wrong instanceof UsageError error ? error.withoutFile() : wrong.getMessage()));
            return Optional.empty();
        }
    }

    private void reviewQuestions(List<Question> questions) {
        LabFileText page = LabFileText.read(quiz.page());
        if (questions.size() < QUESTIONS_MIN) {
            flaws.add(page.flaw("a quiz needs at least " + QUESTIONS_MIN + " questions, not " + questions.size()));
        }
        questions.stream()
                .filter(question -> !question.choices().keySet().equals(LETTERS))
                .forEach(question -> flaws.add(
                        page.flaw("a question needs the choices a) to d)", "## " + question.number() + ". ")));
    }

    private void reviewKey(List<Question> questions) {
        read(quiz.learnersKey(), () -> AnswerKey.read(quiz, questions).answers())
                .ifPresent(answers -> {
                    if (answers.size() < questions.size()) {
                        flaws.add(new Flaw(quiz.learnersKey(), "question " + (answers.size() + 1) + " has no answer"));
                    }
                    List<String> letters =
                            answers.stream().map(AnswerKey.Answer::right).toList();
                    int needed = questions.size() * quiz.lab().passMark();
                    for (String letter : new TreeSet<>(letters)) {
                        if (Collections.frequency(letters, letter) * PERCENT >= needed) {
                            flaws.add(new Flaw(quiz.page(), "a learner passes who always answers " + letter));
                        }
                    }
                });
    }

    private void reviewSheet(List<Question> questions) {
        read(quiz.sheet(), () -> AnswerSheet.read(quiz.sheet(), questions)).ifPresent(letters -> {
            LabFileText sheet = LabFileText.read(quiz.sheet());
            if (!letters.isEmpty()) {
                flaws.add(sheet.flaw("the blank sheet has answers", "\n" + Collections.min(letters.keySet()) + ":"));
            }
            questions.stream()
                    .map(question -> question.number() + ":")
                    .filter(start -> sheet.text().lines().noneMatch(line -> line.startsWith(start)))
                    .forEach(start -> flaws.add(sheet.flaw("this line is missing: " + start)));
            if (!AnswerSheet.labOf(quiz.sheet()).equals(Optional.of(quiz.lab().id()))) {
                flaws.add(sheet.flaw("a comment must end with: " + KitCommand.IN_FILES.line("quiz", quiz.lab())));
            }
        });
    }
}
