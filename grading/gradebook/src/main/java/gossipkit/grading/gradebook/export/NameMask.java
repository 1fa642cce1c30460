package gossipkit.grading.gradebook.export;

import gossipkit.grading.core.base.Legible;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.platform.TypedNameMatcher;
import gossipkit.grading.gradebook.table.NormalizedWords;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Hides learners' names and ids in anonymous reports, also inside identifiers such as {@code AdaByronUtil}. */
public final class NameMask implements UnaryOperator<String> {

    /** Reports write letters beyond ASCII as Java's escapes. */
    private static final Pattern ESCAPE = Pattern.compile("\\\\u(\\p{XDigit}{4})");

    private static final Pattern WORD = Pattern.compile("(?:[\\p{L}\\p{M}\\p{N}]|" + ESCAPE + ")++");
    private static final Pattern CAMEL_CASE_PART =
            Pattern.compile("\\p{Lu}?[\\p{Ll}\\p{M}]+|\\p{Lu}+(?!\\p{Ll})|\\p{Lo}+|\\d+");

    /** Short words and numbers stay visible: they mostly come from the kit's own text. */
    private static final Pattern TOO_SHORT_TO_MASK = Pattern.compile("[A-Z]|[a-z]{1,2}|\\d{1,4}");

    private final Set<String> nameKeys = new HashSet<>();

    public NameMask(Roster roster, List<Submission> submissions) {
        for (Learner learner : roster.learners()) {
            nameKeys.addAll(NormalizedWords.of(TypedNameMatcher.withoutEnding(learner.name())));
            Stream.concat(learner.nameOrders().stream(), learner.idsAndLogins())
                    .map(NormalizedWords::key)
                    .forEach(nameKeys::add);
        }
        submissions.forEach(one -> nameKeys.addAll(NormalizedWords.of(TypedNameMatcher.withoutEnding(one.name()))));
    }

    @Override
    public String apply(String text) {
        return WORD.matcher(text).replaceAll(word -> {
            String decoded = ESCAPE.matcher(word.group())
                    .replaceAll(
                            code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))));
            String hidden = CAMEL_CASE_PART.matcher(masked(decoded)).replaceAll(part -> masked(part.group()));
            return Matcher.quoteReplacement(hidden.equals(decoded) ? word.group() : Legible.line(hidden));
        });
    }

    private String masked(String word) {
        return nameKeys.contains(NormalizedWords.key(word))
                        && !TOO_SHORT_TO_MASK.matcher(word).matches()
                ? "***"
                : word;
    }
}
