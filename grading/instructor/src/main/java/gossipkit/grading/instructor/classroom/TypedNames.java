package gossipkit.grading.instructor.classroom;

import gossipkit.grading.instructor.classroom.table.Words;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds whom a name means that a person has typed: for a file, or into a table. */
final class TypedNames {

    private static final Pattern ENDING = Pattern.compile("(?i)\\.(zip|jar|java|tgz|tar|tar\\.(gz|bz2|xz)|7z|rar)$");
    private static final Pattern WITH_NUMBER = Pattern.compile("(.+)_(\\d+)");
    private static final Pattern BETWEEN_PARTS = Pattern.compile("[^\\p{L}\\p{M}\\p{N}]+");
    private static final Pattern BEFORE_CAPITAL = Pattern.compile("(?<=\\p{Ll})(?=\\p{Lu})");
    private static final Pattern YEAR = Pattern.compile("20\\d\\d");

    /** A shorter number in a file name is more likely that of a lab or an attempt than an id. */
    private static final int ID_CHARS_MIN = 3;

    private final Roster roster;

    TypedNames(Roster roster) {
        this.roster = roster;
    }

    static String withoutEnding(String name) {
        return ENDING.matcher(name).replaceFirst("");
    }

    /** A learner or a team. */
    Match find(String typed) {
        String name = withoutEnding(typed);
        List<Learner> byMail = name.contains("@") ? roster.withExactly(name) : List.of();
        Match whole = Match.of(byMail.isEmpty() ? roster.withNameOrId(name) : byMail)
                .orTeam(roster.teams().named(name));
        return whole.learners().isEmpty() ? withNumber(name).orElseGet(() -> byParts(name)) : whole;
    }

    /** As in {@code Ada Byron_4711}. */
    private Optional<Match> withNumber(String name) {
        Matcher parts = WITH_NUMBER.matcher(name);
        List<Learner> named = parts.matches() ? roster.withNameOrId(parts.group(1)) : List.of();
        if (named.isEmpty()) {
            return Optional.empty();
        }
        String number = parts.group(2);
        List<Learner> owners = roster.withId(number);
        List<Learner> both = Match.common(named, owners);
        if (!both.isEmpty()) {
            return Optional.of(Match.of(both));
        }
        if (!owners.isEmpty()) {
            return Optional.of(contradiction(named, owners));
        }
        return Optional.of(
                named.stream().anyMatch(learner -> hasIdLike(learner, number))
                        ? Match.unclear(named, "has the name of " + named.get(0).name() + ", but another id")
                        : Match.of(named));
    }

    private static boolean hasIdLike(Learner learner, String number) {
        return !learner.id().isEmpty()
                || number.length() >= ID_CHARS_MIN
                        && !YEAR.matcher(number).matches()
                        && learner.ids().stream()
                                .anyMatch(id -> Roster.withoutZeros(id).isPresent());
    }

    /** As in {@code lab_4_1041_Okafor}: an id, a word of the same learner's name, and nothing of anybody else. */
    private Match byParts(String name) {
        List<Learner> owners = BETWEEN_PARTS
                .splitAsStream(name)
                .filter(part -> part.length() >= ID_CHARS_MIN && part.chars().anyMatch(Character::isDigit))
                .flatMap(part -> roster.withId(part).stream())
                .distinct()
                .toList();
        if (owners.size() != 1) {
            return Match.of(owners);
        }
        Learner owner = owners.get(0);
        // A login such as "wei1" is the id here. It cannot be the name too.
        String rest = BETWEEN_PARTS
                .splitAsStream(name)
                .filter(part -> part.chars().noneMatch(Character::isDigit))
                .reduce("", (before, part) -> before + " " + part);
        List<String> names = Words.of(rest + " " + BEFORE_CAPITAL.matcher(rest).replaceAll(" ")).stream()
                .filter(roster::hasNameWord)
                .toList();
        if (names.isEmpty()) {
            return Match.unclear(owners, "has the id of " + owner.name() + " among other text, but not the name");
        }
        return owner.nameWords().containsAll(names)
                ? Match.sure(owners)
                : Match.unclear(owners, "has the id of " + owner.name() + ", but also somebody else's name");
    }

    static Match contradiction(List<Learner> named, List<Learner> owners) {
        return Match.unclear(
                Match.union(named, owners),
                "has the name of " + named.get(0).name() + ", but the id of "
                        + owners.get(0).name());
    }
}
