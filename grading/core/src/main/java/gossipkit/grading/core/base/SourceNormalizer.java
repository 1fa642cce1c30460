package gossipkit.grading.core.base;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.StringTokenizer;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Normalises the sources of checks for fingerprints, so that a hash ignores comments, layout and unused files. */
public final class SourceNormalizer {

    /** Starters, editors' temporary files, and {@code lab.yaml}, whose values are hashed separately. */
    private static final Pattern LEFT_OUT = Pattern.compile(
            "gossipkit/exercise/.*|gossipkit/tests/[a-z]+/lab\\.yaml|.*/(package-info\\.java|\\.[^/]*|[^/]*~)");
    /** Files that count only if a check uses them: pages, pictures, and code for vivas, debriefs and simulations. */
    private static final Pattern OPTIONAL = Pattern.compile(
            "gossipkit/(?:.*/)?(?=(?:viva|debrief|simulation)/|tests/Experiments\\.)(\\w+)/(\\w+)\\.java"
                    + "|.*\\.(md|html|png|svg|jpe?g|gif)");

    private static final Pattern LINE_LIST_FILE = Pattern.compile(".*(/META-INF/services/.*|/purity/.*\\.txt)");
    private static final Pattern UNICODE_ESCAPE = Pattern.compile("\\\\\\\\|\\\\u+(\\p{XDigit}{4})");
    private static final String TEXT_BLOCK = "\"\"\"";
    private static final int HEX = 16;

    private SourceNormalizer() {}

    /** The files that can affect a grade, each in its normalised form. The keys are their paths in a jar. */
    public static SortedMap<String, String> of(Map<String, byte[]> files) {
        SortedMap<String, String> code = new TreeMap<>();
        // For each optional file: a source uses it if it has all these words (package and class, or else extension).
        Map<String, List<String>> wordsThatUse = new TreeMap<>();
        files.forEach((path, content) -> {
            Matcher optional = OPTIONAL.matcher(path);
            if (!LEFT_OUT.matcher(path).matches()) {
                code.put(path, normalised(path, content));
                if (optional.matches()) {
                    wordsThatUse.put(
                            path,
                            optional.group(1) == null
                                    ? List.of(optional.group(3))
                                    : List.of(optional.group(1), optional.group(2)));
                }
            }
        });
        List<String> users = code.keySet().stream()
                .filter(path -> path.startsWith("gossipkit/tests/") && !wordsThatUse.containsKey(path))
                .toList();
        Set<String> used = GraphSearch.from(users, user -> {
            Set<String> words = wordsIn(code.get(user));
            return wordsThatUse.keySet().stream()
                    .filter(path -> words.containsAll(wordsThatUse.get(path)))
                    .toList();
        });
        code.keySet().removeIf(path -> wordsThatUse.containsKey(path) && !used.contains(path));
        return code;
    }

    private static Set<String> wordsIn(String code) {
        Set<String> words = new HashSet<>();
        new StringTokenizer(code, " .\"").asIterator().forEachRemaining(word -> words.add((String) word));
        return words;
    }

    public static String hash(SortedMap<String, String> files) {
        Sha256 hash = new Sha256();
        files.forEach((path, text) -> hash.addPart(path).addPart(text));
        return hash.hex();
    }

    private static String normalised(String path, byte[] content) {
        boolean isJava = path.endsWith(".java");
        String text = new String(content, isJava ? StandardCharsets.UTF_8 : StandardCharsets.ISO_8859_1)
                .replace("\r\n", "\n");
        if (isJava) {
            String code = ofJava(text);
            // The layout of an imported lab's JUnit test counts, because a report names the line at which it failed.
            return path.startsWith("gossipkit/tests/")
                            && (code.contains("org.junit.jupiter.") || code.contains("@ gossipkit.tests.Checks"))
                    ? code + text
                    : code;
        }
        if (LINE_LIST_FILE.matcher(path).matches()) {
            return text.replaceAll("(?m)^#.*", "").strip().replaceAll("\\s*\n", "\n");
        }
        return path.endsWith(".yaml") || path.endsWith(".yml") ? ofYaml(text) : text;
    }

    private static String ofYaml(String text) {
        try {
            StringBuilder events = new StringBuilder();
            new Parse(LoadSettings.builder().build()).parseString(text).forEach(events::append);
            return events.toString();
        } catch (YamlEngineException brokenOnPurpose) {
            return text;
        }
    }

    /** The tokens of a Java source, followed by the imports that it uses, sorted. */
    public static String ofJava(String source) {
        List<String> body = new ArrayList<>();
        List<List<String>> imports = new ArrayList<>();
        List<String> current = body;
        for (String token : JavaLexer.tokens(withoutUnicodeEscapes(source))) {
            if (token.equals("import")) {
                current = new ArrayList<>();
                imports.add(current);
            }
            current.add(token.startsWith(TEXT_BLOCK) ? withoutIndent(token) : token);
            if (token.equals(";")) {
                current = body;
            }
        }
        Set<String> words = new HashSet<>(body);
        words.add("*");
        SortedSet<String> used = new TreeSet<>();
        for (List<String> one : imports) {
            if (words.contains(JavaLexer.at(one, one.size() - 2))) {
                used.add(joined(one));
            }
        }
        return joined(body) + String.join("", used);
    }

    /** The compiler translates Unicode escapes first, so one of them can end a comment. */
    private static String withoutUnicodeEscapes(String source) {
        if (!source.contains("\\u")) {
            return source;
        }
        return UNICODE_ESCAPE
                .matcher(source)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) == null
                                ? found.group()
                                : Character.toString(Integer.parseInt(found.group(1), HEX))));
    }

    private static String withoutIndent(String textBlock) {
        return TEXT_BLOCK + textBlock.substring(textBlock.indexOf('\n') + 1).stripIndent();
    }

    /** A qualified name stays in one piece, so that it can be searched for. */
    private static String joined(List<String> tokens) {
        StringBuilder text = new StringBuilder();
        String last = ".";
        for (String token : tokens) {
            text.append(last.equals(".") || token.equals(".") ? "" : " ").append(token);
            last = token;
        }
        return text.toString();
    }
}
