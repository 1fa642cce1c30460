package gossipkit.grading.core.submission;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognises the errors that come from using a Java newer than 17. javac 17 cannot know them. */
final class NewerJava {

    private static final List<Feature> LANGUAGE = List.of(
            new Feature(25, "import module", "", "^\\s*import\\s+module\\s+\\w"),
            new Feature(25, "code before super(...) or this(...)", "must be first statement|flexible constructor", ""),
            new Feature(22, "_ as a name", "'_'|unnamed variable|underscore", ""),
            new Feature(21, "a record pattern", "deconstruction pattern|record pattern", ""),
            new Feature(21, "a record pattern", "expected", "\\b(instanceof|case)\\s+[A-Z][\\w.<>?, ]{0,80}\\("),
            new Feature(21, "case null", "null in switch|patterns in switch", "\\bcase\\s+null\\b"),
            new Feature(21, "a pattern in a switch", "patterns in switch", ""));

    private static final String SEQUENCED = "java.util.(List|ArrayList|LinkedHashSet|TreeSet|SortedSet|NavigableSet)";
    private static final String MATH = "java.lang.(Strict)?Math";

    /** What was added to the classes that a protocol is likely to use. */
    private static final List<Addition> LIBRARY = List.of(
            new Addition(21, SEQUENCED, "(get|add|remove)(First|Last)|reversed"),
            new Addition(21, "java.util.(\\w*Deque|LinkedList)", "reversed"),
            new Addition(
                    21,
                    "java.util.(LinkedHash|Sorted|Navigable|Tree)Map",
                    "(first|last|pollFirst|pollLast)Entry|put(First|Last)|sequenced(KeySet|Values|EntrySet)|reversed"),
            new Addition(21, ".*", "Sequenced(Collection|Set|Map)"),
            new Addition(21, "java.util.Collections", "unmodifiableSequenced\\w+|newSequencedSetFromMap"),
            new Addition(21, MATH, "clamp"),
            new Addition(21, "java.lang.String(Builder|Buffer)?", "repeat|splitWithDelimiters"),
            new Addition(18, MATH, "ceilDiv|ceilDivExact|ceilMod|divideExact|floorDivExact|unsignedMultiplyHigh"),
            new Addition(18, "java.time.Duration", "isPositive"),
            new Addition(19, "java.util.\\w+", "new(Linked|Weak)?Hash(Map|Set)"),
            new Addition(19, "java.util.Locale", "of"),
            new Addition(19, "java.util.Random", "from"),
            new Addition(19, "java.lang.(Integer|Long)", "compress|expand"),
            new Addition(19, "java.math.BigDecimal", "TWO"),
            new Addition(19, MATH, "TAU"),
            new Addition(24, "java.util.stream.Stream", "gather"),
            new Addition(24, ".*", "Gatherers?"),
            new Addition(25, MATH, "powExact|unsignedPowExact|unsignedMultiplyExact"),
            new Addition(25, ".*", "IO"));

    /** javac names what it cannot find, and where it has looked. */
    private static final Pattern MISSING = Pattern.compile(
            "symbol:\\s+\\w+ (?:<.*?>)?(\\w+).*(?:\\s+location: (?:variable \\S+ of type|\\w+) ([\\w.]+))?");

    /** Recognised by what javac says, and by the line of source; an empty pattern matches anything. */
    private record Feature(int release, String name, String message, String line) {

        boolean explains(String said, String source) {
            return Pattern.compile(message).matcher(said).find()
                    && Pattern.compile(line).matcher(source).find();
        }
    }

    private record Addition(int release, String owners, String members) {}

    private NewerJava() {}

    /**
     * What an error needs, such as {@code getFirst needs Java 21}.
     *
     * @param message as javac writes it in English
     * @param line the line of source with the error
     */
    static Optional<String> causeOf(String message, String line) {
        return Stream.concat(
                        LANGUAGE.stream()
                                .filter(feature -> feature.explains(message, line))
                                .map(feature -> needs(feature.name(), feature.release())),
                        addition(message).stream())
                .findFirst();
    }

    private static Optional<String> addition(String message) {
        Matcher missing = MISSING.matcher(message);
        if (!missing.find()) {
            return Optional.empty();
        }
        String member = missing.group(1);
        Optional<String> owner = Optional.ofNullable(missing.group(2));
        return LIBRARY.stream()
                .filter(added -> member.matches(added.members()))
                .filter(added -> owner.orElse("").matches(added.owners()))
                .findFirst()
                .map(added -> needs(member, added.release()));
    }

    private static String needs(String what, int release) {
        return what + " needs Java " + release + ", but the kit compiles Java 17";
    }
}
