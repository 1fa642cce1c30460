package gossipkit.grading.gradebook.platform;

import gossipkit.grading.gradebook.table.NormalizedWords;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The teams on a roster, with lookup by name or by member. */
public final class Teams {

    /** Names that mean "no team". Learners with such a name do not form a team. */
    private static final Set<String> NO_TEAM = Stream.of("", "none", "n/a", "no group", "no team")
            .map(NormalizedWords::key)
            .collect(Collectors.toUnmodifiableSet());

    /** What Debian's unzip makes of a letter beyond ASCII in a download. */
    private static final Pattern GARBLED = Pattern.compile("\ufffd|\\+[-+]");

    private final Map<String, Team> byName = new LinkedHashMap<>();
    private final Map<Learner, Team> byMember = new HashMap<>();
    private final Map<Learner, Set<Learner>> partners = new HashMap<>();
    private final Map<String, Set<Learner>> declaredByName = new HashMap<>();
    private final NameIndex<String> index = NameIndex.forTeams();
    private final Map<TeamSpelling, Set<String>> bySpelling = new HashMap<>();
    private final Map<List<String>, List<String>> lettersByLabels = new HashMap<>();
    private final Map<List<String>, SpellingIndex> indexByLabels = new ConcurrentHashMap<>();
    private final Map<String, List<Team>> spelledLike = new ConcurrentHashMap<>();
    private final Set<String> labWords = new HashSet<>();

    /** Two teams whose names differ only in punctuation stay two teams. */
    public record Team(String name, Set<Learner> members) {}

    /** @param header of the column that names the team: "1" under "Group" is also called "Group 1" */
    public void add(Learner member, String name, String header) {
        if (isNoTeam(name)) {
            return;
        }
        String key = name.toLowerCase(Locale.ROOT);
        Team team = byName.computeIfAbsent(key, first -> new Team(name, new LinkedHashSet<>()));
        TeamSpelling spelling = TeamSpelling.of(team.name);
        bySpelling.computeIfAbsent(spelling, first -> new LinkedHashSet<>()).add(key);
        lettersByLabels
                .computeIfAbsent(spelling.labels(), first -> new ArrayList<>())
                .add(spelling.letters());
        team.members.add(member);
        byMember.put(member, team);
        index.add(name, key);
        index.add(header + " " + name, key);
        index.add(MoodleNaming.inFileName(name), key);
    }

    /** Notes that the instructor has named this team for the lab, unlike a roster's group, which may be a tutorial. */
    public void declare(Learner member, String name) {
        if (!isNoTeam(name)) {
            Set<Learner> team =
                    declaredByName.computeIfAbsent(name.toLowerCase(Locale.ROOT), _ -> new LinkedHashSet<>());
            team.add(member);
            partners.put(member, team);
        }
    }

    /** The members of the learner's {@link #declare declared} team, or else the learner alone. */
    public Stream<Learner> partnersOf(Learner learner) {
        return partners.getOrDefault(learner, Set.of(learner)).stream();
    }

    public boolean hasDeclared() {
        return !partners.isEmpty();
    }

    /** Lets the lab's name stand beside a team's in the name of a submission. */
    public void addLab(String lab) {
        labWords.addAll(NormalizedWords.of(lab));
    }

    boolean hasOnlyLabWords(String part) {
        return labWords.containsAll(NormalizedWords.of(part));
    }

    /** The other teams whose names may be other spellings of that team's name. Ask only when all teams are added. */
    public Stream<Team> spelledLike(Team team) {
        return spelledLike.computeIfAbsent(team.name, this::findSpelledLike).stream();
    }

    private List<Team> findSpelledLike(String name) {
        TeamSpelling own = TeamSpelling.of(name);
        SpellingIndex spellings =
                indexByLabels.computeIfAbsent(own.labels(), labels -> new SpellingIndex(lettersByLabels.get(labels)));
        return spellings.near(own.letters()).stream()
                .map(letters -> new TeamSpelling(letters, own.labels()))
                .filter(own::resembles)
                .flatMap(spelling -> bySpelling.get(spelling).stream())
                .map(byName::get)
                .filter(other -> !other.name.equals(name))
                .toList();
    }

    static boolean isNoTeam(String name) {
        return NO_TEAM.contains(NormalizedWords.key(name)) || MoodleNaming.NO_TEAM.contains(NormalizedWords.key(name));
    }

    public List<Team> named(String name) {
        List<Team> found = index.find(name).stream().map(byName::get).toList();
        return found.isEmpty() && GARBLED.matcher(name).find() ? findByGarbledName(name) : found;
    }

    private List<Team> findByGarbledName(String name) {
        return byName.values().stream()
                .filter(team -> !team.name.matches("\\p{ASCII}*"))
                .filter(team ->
                        Learner.asciiKey(MoodleNaming.inFileName(team.name)).equals(Learner.asciiKey(name)))
                .filter(team -> Learner.asciiKey(name).chars().anyMatch(Character::isLetter))
                .toList();
    }

    public Optional<Team> of(Learner learner) {
        return Optional.ofNullable(byMember.get(learner));
    }

    public boolean isEmpty() {
        return byName.isEmpty();
    }
}
