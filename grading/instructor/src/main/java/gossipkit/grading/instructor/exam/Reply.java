package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A learner's answers to a viva.
 *
 * @param code that of the viva
 * @param letters what stands after each number, such as {@code b x}
 */
public record Reply(String code, Map<Integer, String> letters) {

    private static final Pattern CODE = Pattern.compile("(?im)^viva: *(\\p{XDigit}{12})\\b");
    private static final Pattern ANSWER = Pattern.compile("(?im)^answer (\\d):(.{0,40})");

    /**
     * Those in a file, or in all text files below a folder.
     *
     * @param skipped is told of each file that is none
     * @throws UsageError if there is no such file or folder
     */
    public static Set<Reply> allIn(Path place, Consumer<String> skipped) {
        Set<Reply> replies = new LinkedHashSet<>();
        try {
            for (Path file : CodeSources.filesIn(place).values()) {
                try {
                    replies.add(read(file));
                } catch (UsageError none) {
                    skipped.accept(Harmless.line(none.getMessage(), Harmless.CHARS_MAX));
                }
            }
        } catch (IOException e) {
            throw new UsageError("cannot read " + place + ": name a file of answers, or a folder of such files");
        }
        return replies;
    }

    private static Reply read(Path file) {
        String text = TextFile.read(file);
        Matcher code = CODE.matcher(text);
        if (!code.find()) {
            throw new UsageError(file + " has no line \"viva: CODE\"");
        }
        Map<Integer, String> letters = new TreeMap<>();
        ANSWER.matcher(text)
                .results()
                .forEach(line -> letters.put(Integer.valueOf(line.group(1)), letters(line.group(2))));
        letters.values().removeIf(String::isEmpty);
        return new Reply(code.group(1).toLowerCase(Locale.ROOT), letters);
    }

    private static String letters(String typed) {
        return typed.toLowerCase(Locale.ROOT)
                .chars()
                .filter(Character::isLetter)
                .sorted()
                .mapToObj(Character::toString)
                .collect(Collectors.joining(" "));
    }

    /** The answer to the question with that number, from 1. */
    String to(int question) {
        return letters.getOrDefault(question, "no answer");
    }
}
