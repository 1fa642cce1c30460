package gossipkit.grading.gradebook.platform;

import gossipkit.grading.gradebook.table.NormalizedWords;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the learner or team that a submission's name refers to, when the name also has other text. It splits the name
 * into parts at punctuation, and looks for an id, login, e-mail address or full name among them. A "hit" is a run of
 * parts that matches a learner. A "shared" part, such as the course's name, is in the {@link NamePattern}.
 */
public final class NamePartMatcher {

    private static final Pattern PART = Pattern.compile("[\\p{L}\\p{M}\\p{N}]+");
    private static final Pattern BEFORE_CAPITAL = Pattern.compile("(?<=\\p{Ll})(?=\\p{Lu})");

    /** A number that may be an id: not a year, and not so short that it is more likely a lab or an attempt. */
    private static final Pattern ID_LIKE = Pattern.compile("(?!20\\d\\d$)\\d{3,}");

    private static final Pattern TOO_SHORT = Pattern.compile("\\p{ASCII}|\\d.|.\\d");

    private static final int PARTS_PER_HIT_MAX = 10;

    private final Roster roster;
    private final String name;
    private final Set<String> shared;
    private final List<MatchResult> parts;
    private final List<String> words;

    /** The learners of each hit. Only the longest hit counts: "ann-lee" does not match "ann". */
    private final Map<String, List<Learner>> hits = new LinkedHashMap<>();

    /** The parts that match no learner, and are not shared. */
    private final List<String> unmatchedParts = new ArrayList<>();

    NamePartMatcher(Roster roster, String name, Set<String> shared) {
        this.roster = roster;
        this.name = name;
        this.shared = shared;
        this.parts = PART.matcher(name).results().toList();
        this.words = parts.stream().map(MatchResult::group).toList();
        int hitEnd = 0;
        for (int from = 0; from < parts.size(); from++) {
            for (int to = Math.min(parts.size(), from + PARTS_PER_HIT_MAX); to > Math.max(from, hitEnd); to--) {
                List<Learner> found = lookUp(from, to);
                if (!found.isEmpty()) {
                    hits.put(text(from, to), found);
                    hitEnd = to;
                }
            }
            if (from >= hitEnd && !isShared(from, from + 1)) {
                unmatchedParts.add(words.get(from));
            }
        }
    }

    static List<String> partsOf(String text) {
        return PART.matcher(text).results().map(MatchResult::group).toList();
    }

    static boolean isIdLike(String part) {
        return ID_LIKE.matcher(part).matches();
    }

    private List<Learner> lookUp(int from, int to) {
        String text = text(from, to);
        if (isShared(from, to) || TOO_SHORT.matcher(text).matches()) {
            return List.of();
        }
        if (text.contains("@")) {
            return roster.withExactly(text);
        }
        return roster.withNameOrId(text).stream()
                .filter(learner -> isGenuineMatch(text, to - from, learner))
                .toList();
    }

    /** Rejects chance matches: "lab-a-berg" is not the login "aberg", and not every Max owns max@uni.example. */
    private boolean isGenuineMatch(String text, int partCount, Learner learner) {
        String key = NormalizedWords.key(text);
        Stream<String> ids = partCount > 1 ? learner.idsAndLogins() : learner.ids().stream();
        return partCount == 1 && !roster.hasNameWord(key)
                || ids.map(NormalizedWords::of).anyMatch(NormalizedWords.of(text)::equals)
                || learner.nameOrders().stream().map(NormalizedWords::key).anyMatch(key::equals);
    }

    private String text(int from, int to) {
        return name.substring(parts.get(from).start(), parts.get(to - 1).end());
    }

    /** Whether all these parts are shared. Only the first occurrence is: the second "ds" in "ds-lab-ds" is a login. */
    private boolean isShared(int from, int to) {
        return IntStream.range(from, to)
                .allMatch(index -> isShared(words.get(index)) && words.indexOf(words.get(index)) == index);
    }

    private boolean isShared(String word) {
        return shared.contains(word.toLowerCase(Locale.ROOT));
    }

    /** One learner or one team. A team may be named after its members, as in {@code ann-bob-versions}. */
    NameMatch match() {
        NameMatch match = learnerOrLastTeam();
        List<Teams.Team> teams = match.isSure() || namesOnlyTheLab() ? List.of() : teamsAnywhere();
        boolean namesOthers = match.learners().stream()
                .anyMatch(learner ->
                        teams.stream().noneMatch(team -> team.members().contains(learner)));
        boolean mayBeOneMember = hits.size() == 1;
        return (namesOthers || mayBeOneMember ? match : NameMatch.of(List.of())).orTeam(teams);
    }

    /** Whether the name has only shared parts and the lab's name. The template "lab-2" is not team 2's work. */
    private boolean namesOnlyTheLab() {
        return words.stream().distinct().count() == words.size()
                && words.stream().allMatch(this::isSharedOrLabWord);
    }

    private boolean isSharedOrLabWord(String word) {
        return isShared(word) || roster.teams().hasOnlyLabWords(word);
    }

    /** Teams whose name is surrounded only by shared parts and the lab's name. Other text may name one learner. */
    private List<Teams.Team> teamsAnywhere() {
        List<Teams.Team> teams = new ArrayList<>();
        for (int from = 0; from < words.size(); from++) {
            for (int to = from + 1; to <= words.size(); to++) {
                if (Stream.concat(words.stream().limit(from), words.stream().skip(to))
                        .allMatch(this::isSharedOrLabWord)) {
                    teams.addAll(roster.teams().named(text(from, to)));
                }
            }
        }
        return teams.stream().distinct().toList();
    }

    /** One learner, or the team whose name follows the shared parts. */
    private NameMatch learnerOrLastTeam() {
        List<Teams.Team> teams = IntStream.range(1, parts.size())
                .filter(from -> isShared(0, from))
                .mapToObj(from -> roster.teams().named(text(from, parts.size())))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
        List<Learner> all = hits.values().stream().reduce(List.of(), NameMatch::union);
        List<Learner> fitting = all.stream().filter(this::explainsAllHits).toList();
        if (fitting.size() != 1) {
            return NameMatch.of(fitting.isEmpty() ? all : fitting).orTeam(teams);
        }
        return new NameMatch(fitting, doubtAbout(fitting.get(0))).orTeam(teams);
    }

    /** As {@link #match}, but only by an id with a digit and a word of the name, as in {@code lab_4_1041_Okafor}. */
    NameMatch confirmed() {
        NameMatch match = hits.keySet().stream().anyMatch(NamePartMatcher::hasDigit)
                ? learnerOrLastTeam()
                : NameMatch.of(List.of());
        return match.isSure() && !hasNameWordOf(match.learners().get(0))
                ? NameMatch.unclear(
                        match.learners(), onlyIdDoubt(match.learners().get(0)))
                : match;
    }

    /** Whether each hit is this learner or a word of their name, since a given name may be another's login. */
    private boolean explainsAllHits(Learner learner) {
        return hits.entrySet().stream()
                .allMatch(hit -> hit.getValue().contains(learner)
                        || learner.nameWords().contains(NormalizedWords.key(hit.getKey())));
    }

    /** Why the name may not mean this learner, although every hit fits; empty if there is no doubt. */
    private Optional<String> doubtAbout(Learner learner) {
        boolean hasId =
                hits.keySet().stream().anyMatch(text -> roster.withId(text).contains(learner));
        String has = (hasId ? "has the id of " : "has the name of ") + learner.name();
        List<String> ownWords =
                NormalizedWords.of(learner.name() + " " + learner.name().replaceAll("(?iu)[äöü]", "$0e"));
        if (wordsOf(unmatchedParts.stream()).anyMatch(word -> roster.hasNameWord(word) && !ownWords.contains(word))) {
            return Optional.of(has + ", but also somebody else's name");
        }
        boolean otherNumber = unmatchedParts.stream().anyMatch(NamePartMatcher::isIdLike);
        boolean otherAddress = name.contains("@") && hasAddress(learner.ids()) && !hasAddress(hits.keySet());
        if (otherAddress || otherNumber && !hasId && learner.hasNumber()) {
            return Optional.of(has + ", but another " + (otherAddress ? "e-mail address" : "id"));
        }
        return hasNameWordOf(learner) || !mayBeChance(otherNumber)
                ? Optional.empty()
                : Optional.of(onlyIdDoubt(learner));
    }

    /** Whether the only hits are numbers that could also be a year, a team number or an upload id. */
    private boolean mayBeChance(boolean otherNumber) {
        boolean hasTeamWord = !Collections.disjoint(NormalizedWords.of(name), PersonColumns.GROUP.keys());
        return hits.keySet().stream()
                .allMatch(text -> text.matches("\\d+") && (otherNumber || hasTeamWord || !isIdLike(text)));
    }

    private boolean hasNameWordOf(Learner learner) {
        return wordsOf(words.stream()).anyMatch(learner.nameWords()::contains);
    }

    private static String onlyIdDoubt(Learner learner) {
        return "has the id of " + learner.name() + " among other text, but not the name";
    }

    /** A part with a digit, such as the login "wei1", has no word of a name. */
    private static Stream<String> wordsOf(Stream<String> parts) {
        return parts.filter(part -> !hasDigit(part))
                .flatMap(
                        part -> NormalizedWords.of(
                                part + " " + BEFORE_CAPITAL.matcher(part).replaceAll(" "))
                                .stream());
    }

    private static boolean hasDigit(String text) {
        return text.chars().anyMatch(Character::isDigit);
    }

    private static boolean hasAddress(Collection<String> texts) {
        return texts.stream().anyMatch(Learner::isAddress);
    }
}
