package gossipkit.grading.endtoend.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A phrase that a page shares with a text file or the screen is a constant, so that no copy can go stale. */
class SharedPhrasesTest {

    private static final int PHRASE_WORDS = 5;
    private static final Pattern WORD = Pattern.compile("[a-z']+");
    private static final Pattern LITERAL = Pattern.compile("\"[^\"\\n]*\"");
    private static final Pattern TEXT_BETWEEN_TAGS = Pattern.compile(">[^<>]+<");

    @Test
    void noPhraseStandsBothInATemplateAndInJava() throws IOException {
        Set<String> inTemplates = phrases("jte", TEXT_BETWEEN_TAGS);
        Set<String> inJava = phrases("java", LITERAL);

        assertThat(inTemplates).hasSizeGreaterThan(100);
        assertThat(inTemplates.stream().filter(inJava::contains)).isEmpty();
    }

    private static Set<String> phrases(String language, Pattern text) throws IOException {
        Set<String> phrases = new HashSet<>();
        for (String module : List.of("report", "cluster", "learners", "mutation", "gradebook", "instructor")) {
            for (Path file : files(Checkout.path("grading/" + module + "/src/main/" + language))) {
                String code = Files.readString(file).replaceAll("\"\\s*\\+\\s*\"", "");
                text.matcher(code)
                        .results()
                        .flatMap(found -> phrasesIn(found.group()))
                        .forEach(phrases::add);
            }
        }
        return phrases;
    }

    private static List<Path> files(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    private static Stream<String> phrasesIn(String text) {
        List<String> words = WORD.matcher(text.toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .toList();
        return IntStream.rangeClosed(0, words.size() - PHRASE_WORDS)
                .mapToObj(first -> String.join(" ", words.subList(first, first + PHRASE_WORDS)));
    }
}
