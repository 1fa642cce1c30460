package gossipkit.grading.quiz;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads what somebody has answered: lines like {@code 1: b}. A question without a letter, or without a line, is open.
 */
public final class AnswerSheet {

    private static final Pattern ANSWER = Pattern.compile("(\\d{1,4})\\s*:\\s*(\\p{Alpha}?)");
    private static final Pattern COMMAND = Pattern.compile("#.*" + KitCommand.IN_FILES.line("quiz") + " ([a-z]+)");
    private static final int CHARS_SHOWN_MAX = 60;
    private static final long BYTES_MAX = 100_000;

    private final List<Question> questions;
    private final Map<Integer, String> letters = new TreeMap<>();
    private final Map<Integer, Integer> lines = new TreeMap<>();

    private AnswerSheet(List<Question> questions) {
        this.questions = questions;
    }

    /**
     * The letters, by the numbers of the questions that are answered.
     *
     * @throws UsageError if the file cannot be read, or a line in it is no answer to one of the questions, or a second
     *     one to the same
     */
    public static Map<Integer, String> read(Path file, List<Question> questions) {
        AnswerSheet sheet = new AnswerSheet(questions);
        List<String> lines = lines(file);
        for (int number = 1; number <= lines.size(); number++) {
            try {
                sheet.line(number, lines.get(number - 1).strip());
            } catch (IllegalArgumentException e) {
                throw new UsageError(named(file) + ", ", "line " + number + ": " + e.getMessage());
            }
        }
        return sheet.letters;
    }

    /**
     * The lab that a sheet belongs to, if a comment in it has the command for that lab, as on the blank sheet.
     *
     * @throws UsageError if the file cannot be read
     */
    public static Optional<String> labOf(Path file) {
        return lines(file).stream()
                .map(line -> COMMAND.matcher(line.strip()))
                .filter(Matcher::matches)
                .map(command -> command.group(1))
                .findFirst();
    }

    private static List<String> lines(Path file) {
        try {
            if (!Files.isRegularFile(file)) {
                throw new UsageError("no file " + named(file) + " with answers");
            }
            if (Files.size(file) > BYTES_MAX) {
                throw new UsageError(named(file) + " is too long for a file of answers");
            }
            return TextFile.read(file).lines().toList();
        } catch (IOException e) {
            throw new UsageError(
                    "cannot read " + named(file) + ": " + e.getClass().getSimpleName());
        }
    }

    private static String named(Path file) {
        return Harmless.part(file.toString(), Harmless.CHARS_MAX);
    }

    private void line(int line, String text) {
        if (text.isEmpty() || text.startsWith("#")) {
            return;
        }
        Matcher answer = ANSWER.matcher(text);
        require(
                answer.matches(),
                "\"" + Harmless.part(text, CHARS_SHOWN_MAX) + "\" is not an answer; write it like this: 1: b");
        int number = Integer.parseInt(answer.group(1));
        require(number >= 1 && number <= questions.size(), "there is no question " + number);
        Integer earlier = lines.put(number, line);
        require(earlier == null, "question " + number + " already has an answer, in line " + earlier);
        String letter = answer.group(2).toLowerCase(Locale.ROOT);
        if (!letter.isEmpty()) {
            Question question = questions.get(number - 1);
            require(
                    question.choices().containsKey(letter),
                    "question " + number + " has no answer " + letter + ", only "
                            + String.join(", ", question.choices().keySet()));
            letters.put(number, letter);
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
