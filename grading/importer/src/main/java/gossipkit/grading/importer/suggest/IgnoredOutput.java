package gossipkit.grading.importer.suggest;

import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.remote.sequence.OutputLeniency;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Infers from calls such as {@code trim()} which differences in printed output a lab's tests ignore, so that suggested
 * tests ignore them too. When in doubt it ignores more, which cannot cost a learner points.
 */
final class IgnoredOutput {

    /** The tokens of {@code replace("a", "b")} up to its last argument. */
    private static final int TOKENS_OF_CALL = 5;

    private IgnoredOutput() {}

    static List<OutputLeniency> in(Collection<String> sources) {
        List<String> callPrefixes =
                sources.stream().flatMap(IgnoredOutput::callPrefixes).toList();
        return Stream.of(OutputLeniency.values())
                .filter(one -> callPrefixes.stream()
                        .anyMatch(Pattern.compile(callPatternFor(one)).asPredicate()))
                .toList();
    }

    /** The first tokens of each call, joined without white space. */
    private static Stream<String> callPrefixes(String source) {
        List<String> tokens = JavaLexer.tokens(source);
        return IntStream.range(0, tokens.size())
                .filter(name -> JavaLexer.at(tokens, name + 1).equals("("))
                .mapToObj(name ->
                        String.join("", tokens.subList(name, Math.min(tokens.size(), name + TOKENS_OF_CALL))));
    }

    private static String callPatternFor(OutputLeniency leniency) {
        return switch (leniency) {
            // Always ignored: trailing blanks are invisible, and most learners print them.
            case TRAILING_BLANKS -> "";
            case LINE_BREAKS -> "^replace(All)?\\(\".*\\\\[nR].*\",\"\"|^\\w+IgnoringNewLines\\(";
            case BLANKS -> "^replace(All)?\\(\" [+*]?\",\"\"";
            case WHITE_SPACE -> "^replaceAll\\(\"\\[?\\\\+s]?[+*]?\",\"\"|^\\w+IgnoringWhitespaces?\\(";
            case AMOUNT_OF_WHITE_SPACE ->
                "^(replaceAll|split)\\(\"(\\\\+s| )\\+\"(,\" \"|\\))|^\\w+(NormalizingWhitespace|ingWhiteSpace)\\(";
            case OUTER_WHITE_SPACE ->
                "^(trim|strip\\w*|split|lines|contains(String)?|\\w+(NormalizingWhitespace|ingWhiteSpace))\\(";
            case CASE -> "^(to(Lower|Upper)|\\w+Ignor(e|ing))Case\\(";
        };
    }
}
