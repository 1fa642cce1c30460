package gossipkit.grading.quiz;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;

/**
 * Which answers are right, and why each choice is or is not.
 *
 * @param answers one for each question, in their order; a learners' kit may have only the first ones
 */
public record AnswerKey(List<Answer> answers) {

    /**
     * What there is to say about one question.
     *
     * @param number its number
     * @param title its title: with the number alone, nobody would notice that questions have changed places
     * @param right the letter of the right choice
     * @param why an explanation for each choice, by its letter
     */
    public record Answer(int number, String title, String right, Map<String, String> why) {

        private void check(Question question) {
            String asked = question.number() + ". " + question.title();
            String answered = number + ". " + title;
            require(
                    asked.equals(answered),
                    "the question \"" + asked + "\" stands beside the answer \"" + answered + "\"");
            require(
                    why.keySet().equals(question.choices().keySet())
                            && why.values().stream().noneMatch(String::isBlank),
                    "not every choice is explained in \"" + asked + "\"");
            require(why.containsKey(right), "no choice is right in \"" + asked + "\"");
        }
    }

    /**
     * Reads the answers that the kit has to that quiz.
     *
     * @throws GraderFault if it cannot be read, or is not the key to these questions
     */
    public static AnswerKey read(QuizFiles quiz, List<Question> questions) {
        AnswerKey key = new AnswerKey(Stream.of(quiz.learnersKey(), quiz.instructorsKey())
                .filter(Files::exists)
                .flatMap(file -> read(file).answers().stream())
                .toList());
        boolean complete = !Files.exists(quiz.instructorsKey()) || key.answers.size() == questions.size();
        require(complete, questions.size() + " questions, " + key.answers.size() + " answers");
        for (int i = 0; i < key.answers.size(); i++) {
            require(i < questions.size(), "there are more answers than questions");
            key.answers.get(i).check(questions.get(i));
        }
        return key;
    }

    private static AnswerKey read(Path file) {
        try {
            return Json.MAPPER
                    .readerFor(AnswerKey.class)
                    .with(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                    .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                    .readValue(TextFile.contentOf(file));
        } catch (IOException | JacksonException e) {
            String reason = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            throw new GraderFault("cannot read " + file.getFileName() + ": " + reason, e);
        }
    }

    /** The answer to the question with that number, if this kit has it. */
    Optional<Answer> to(int number) {
        return answers.stream().filter(answer -> answer.number() == number).findFirst();
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new GraderFault("the key does not fit the quiz: " + otherwise);
        }
    }
}
