package gossipkit.grading.quiz;

import gossipkit.grading.core.lab.Lab;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What somebody has answered, and what it is worth if the key is there.
 *
 * @param lab the lab whose quiz it is
 * @param entries one for each question, in their order
 */
public record QuizReport(Lab lab, List<Entry> entries) {

    private static final int PERCENT = 100;

    /**
     * One question.
     *
     * @param question what is asked
     * @param letter what was answered, if anything was
     * @param key what the key says of it; empty if the kit has no answer to it
     */
    public record Entry(Question question, Optional<String> letter, Optional<AnswerKey.Answer> key) {

        /** What there is to say of the answer: nothing before there is one, so that nobody reads it too early. */
        Optional<AnswerKey.Answer> explained() {
            return key.filter(any -> letter.isPresent());
        }

        /** Whether the answer is the right one. */
        public boolean isRight() {
            return key.isPresent() && letter.equals(key.map(AnswerKey.Answer::right));
        }
    }

    /**
     * Marks the answers in that file to that quiz, as far as the kit has the key.
     *
     * @throws gossipkit.grading.core.base.GraderFault if quiz or key are not as they must be
     * @throws gossipkit.grading.core.base.UsageError if it is not a file of answers
     */
    public static QuizReport of(QuizFiles quiz, Path answers) {
        List<Question> questions = QuizPage.read(quiz.page());
        AnswerKey key = AnswerKey.read(quiz, questions);
        Map<Integer, String> letters = AnswerSheet.read(answers, questions);
        return new QuizReport(
                quiz.lab(),
                questions.stream()
                        .map(question -> new Entry(
                                question,
                                Optional.ofNullable(letters.get(question.number())),
                                key.to(question.number())))
                        .toList());
    }

    /** Whether the answers are marked: the kit has the whole key. */
    public boolean isMarked() {
        return entries.stream().allMatch(entry -> entry.key().isPresent());
    }

    /** The numbers of the questions without an answer. */
    public List<Integer> open() {
        return entries.stream()
                .filter(entry -> entry.letter().isEmpty())
                .map(entry -> entry.question().number())
                .toList();
    }

    /** How many answers are right. */
    public int score() {
        return (int) entries.stream().filter(Entry::isRight).count();
    }

    /** How many there are. */
    public int maxScore() {
        return entries.size();
    }

    /** Whether it is marked and reaches the pass mark, which is that of the exercise. */
    public boolean passed() {
        return isMarked() && score() * PERCENT >= maxScore() * lab.passMark();
    }
}
