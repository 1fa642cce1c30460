package gossipkit.grading.gradebook.platform;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The text that a git host or an instructor puts around each login, as in {@code ds-{login}}. A login may have hyphens,
 * so one name alone does not show where it begins: {@code ds-mary-kay} may be Kay's, or a stranger's.
 */
public record NamePattern(String before, String after) {

    private static final String LOGIN = "{login}";
    private static final int PARTS_OF_LOGIN_MAX = 10;

    /** Empty unless the text has the place of the login. */
    public static Optional<NamePattern> parse(String text) {
        String pattern = text.toLowerCase(Locale.ROOT);
        int place = pattern.indexOf(LOGIN);
        return place < 0
                ? Optional.empty()
                : Optional.of(new NamePattern(pattern.substring(0, place), pattern.substring(place + LOGIN.length())));
    }

    /**
     * The pattern in which most names have a learner or a team; of two, the one that more names fit. One such name may
     * be chance, so it needs most of the others to fit as well.
     *
     * @param mayStandAlone whether a name is enough to set the pattern
     */
    public static Optional<NamePattern> of(List<String> names, Roster roster, Predicate<String> mayStandAlone) {
        Map<NamePattern, Integer> fitting = new HashMap<>();
        Map<NamePattern, List<String>> known = new HashMap<>();
        for (String name : names) {
            waysToRead(plain(name)).forEach(pattern -> fitting.merge(pattern, 1, Integer::sum));
            aroundSomebodyIn(plain(name), roster)
                    .forEach(pattern -> known.computeIfAbsent(pattern, _ -> new ArrayList<>())
                            .add(name));
        }
        Comparator<NamePattern> bySupport = Comparator.<NamePattern, Integer>comparing(
                        pattern -> known.get(pattern).size())
                .thenComparing(fitting::get);
        return known.keySet().stream()
                .max(bySupport)
                .filter(best -> known.keySet().stream()
                                .filter(other -> bySupport.compare(other, best) == 0)
                                .count()
                        == 1)
                .filter(best -> known.get(best).size() > 1
                        || 2 * fitting.get(best) > names.size()
                                && mayStandAlone.test(known.get(best).getFirst()));
    }

    /** Each way to cut a name in three at its punctuation. */
    private static List<NamePattern> waysToRead(String name) {
        List<Integer> gaps = IntStream.rangeClosed(-1, name.length())
                .filter(index -> index < 0 || index == name.length() || !Character.isLetterOrDigit(name.charAt(index)))
                .boxed()
                .toList();
        List<NamePattern> patterns = new ArrayList<>();
        for (int first = 0; first < gaps.size(); first++) {
            for (int end : gaps.subList(first + 1, Math.min(gaps.size(), first + 1 + PARTS_OF_LOGIN_MAX))) {
                patterns.add(new NamePattern(name.substring(0, gaps.get(first) + 1), name.substring(end)));
            }
        }
        return patterns;
    }

    /** Only the longest reading counts: "ann-lee" is not "ann" if the roster has both. */
    private static List<NamePattern> aroundSomebodyIn(String name, Roster roster) {
        List<NamePattern> found = waysToRead(name).stream()
                .filter(pattern -> pattern.inside(name)
                        .filter(inside -> isSomebody(inside, roster))
                        .isPresent())
                .toList();
        return found.stream()
                .filter(pattern -> found.stream().noneMatch(pattern::isWithin))
                .toList();
    }

    private static boolean isSomebody(String text, Roster roster) {
        boolean isTrimmed =
                Character.isLetterOrDigit(text.charAt(0)) && Character.isLetterOrDigit(text.charAt(text.length() - 1));
        return roster.logins().has(text)
                || isTrimmed
                        && !(roster.withNameOrId(text).isEmpty()
                                && roster.teams().named(text).isEmpty());
    }

    private boolean isWithin(NamePattern other) {
        return !equals(other) && before.length() >= other.before.length() && after.length() >= other.after.length();
    }

    private Optional<String> inside(String name) {
        return name.length() > before.length() + after.length() && name.startsWith(before) && name.endsWith(after)
                ? Optional.of(name.substring(before.length(), name.length() - after.length()))
                : Optional.empty();
    }

    /** What the name has in the place of the login; empty if it does not fit, or that is part of a longer login. */
    public Optional<String> loginIn(String name, Roster roster) {
        return aroundSomebodyIn(plain(name), roster).contains(this) ? inside(plain(name)) : Optional.empty();
    }

    /** The words of the pattern. They name the course or the assignment, even if a login equals one. */
    public Set<String> words() {
        return Set.copyOf(NamePartMatcher.partsOf(before + " " + after));
    }

    /** A submission's name without its ending, in lower case. */
    public static String plain(String name) {
        return TypedNameMatcher.withoutEnding(name).toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return before + LOGIN + after;
    }
}
