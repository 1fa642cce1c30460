package gossipkit.grading.gradebook.platform;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Matches a name that a person has typed, as a file name or in a table, to a learner or team on the roster. */
public final class TypedNameMatcher {

    private static final Pattern EXTENSION = Pattern.compile("(?i)\\.(zip|jar|java|tgz|tar|tar\\.(gz|bz2|xz)|7z|rar)$");
    private static final Pattern WITH_NUMBER = Pattern.compile("(.+)_(\\d+)");

    private final Roster roster;

    public TypedNameMatcher(Roster roster) {
        this.roster = roster;
    }

    public static String withoutEnding(String name) {
        return EXTENSION.matcher(name).replaceFirst("");
    }

    /** Finds the author. {@code shared} has the words of the {@link NamePattern}. */
    public NameMatch find(String typed, Set<String> shared) {
        return find(typed, name -> new NamePartMatcher(roster, name, shared).match());
    }

    /** Stricter than {@link #find}: within a longer text, both an id and a word of the name must match. */
    NameMatch findConfirmed(String typed) {
        return find(typed, name -> new NamePartMatcher(roster, name, Set.of()).confirmed());
    }

    private NameMatch find(String typed, Function<String, NameMatch> byParts) {
        String name = withoutEnding(typed);
        List<Learner> byMail = name.contains("@") ? roster.withExactly(name) : List.of();
        NameMatch whole = NameMatch.of(byMail.isEmpty() ? roster.withNameOrId(name) : byMail)
                .orTeam(roster.teams().named(name));
        return whole.learners().isEmpty() ? matchNameWithNumber(name).orElseGet(() -> byParts.apply(name)) : whole;
    }

    /** Matches a name with a number, as in {@code Ada Byron_4711}. The match is unclear if the roster's ids differ. */
    private Optional<NameMatch> matchNameWithNumber(String name) {
        Matcher parts = WITH_NUMBER.matcher(name);
        List<Learner> named = parts.matches() ? roster.withNameOrId(parts.group(1)) : List.of();
        if (named.isEmpty()) {
            return Optional.empty();
        }
        String number = parts.group(2);
        List<Learner> owners = roster.withId(number);
        List<Learner> both = NameMatch.common(named, owners);
        if (!both.isEmpty()) {
            return Optional.of(NameMatch.of(both));
        }
        boolean hasOtherId = named.stream()
                .anyMatch(
                        learner -> !learner.id().isEmpty() || NamePartMatcher.isIdLike(number) && learner.hasNumber());
        return Optional.of(
                hasOtherId || !owners.isEmpty() ? NameMatch.contradiction(named, owners) : NameMatch.of(named));
    }
}
