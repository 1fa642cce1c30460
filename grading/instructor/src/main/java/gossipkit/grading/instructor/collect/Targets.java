package gossipkit.grading.instructor.collect;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.platform.Teams;
import gossipkit.grading.gradebook.reading.FolderNames;
import gossipkit.grading.instructor.clones.CollectedRepository.Owner;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The repositories of a roster.
 *
 * @param skipped a message for each learner or team whose repository has no URL
 * @param cohort all learners on the roster, once for each repository, or once if they have none
 * @param statesTeams false if this run knows nothing about teams, so that the recorded ones stay
 */
public record Targets(List<Target> all, List<String> skipped, List<Owner> cohort, boolean statesTeams) {

    /** The claim of a learner or team to the repository with that key. */
    private record Claim(String key, String label, List<Owner> owners, Optional<String> team) {}

    /** One repository for each login. */
    public static Targets ofLogins(
            UrlPattern pattern, Roster roster, Function<Learner, List<String>> logins, Optional<Teams> teams) {
        List<Claim> claims = new ArrayList<>();
        List<Learner> without = new ArrayList<>();
        for (Learner learner : roster.learners()) {
            Optional<String> team = teams.flatMap(all -> all.of(learner)).map(Teams.Team::name);
            List<String> own = logins.apply(learner);
            own.forEach(login -> claims.add(
                    new Claim(login, roster.labelOf(learner), List.of(owner(learner, Optional.of(login))), team)));
            if (own.isEmpty()) {
                without.add(learner);
            }
        }
        return of(pattern, claims, roster, without, teams.isPresent());
    }

    /** One repository for each team. As on GitHub and GitLab, that of "Red Pandas" is called red-pandas. */
    public static Targets ofTeams(UrlPattern pattern, Roster roster, Teams teams, Consumer<String> notices) {
        Map<String, List<Owner>> members = new LinkedHashMap<>();
        List<Learner> without = new ArrayList<>();
        for (Learner learner : roster.learners()) {
            teams.of(learner)
                    .ifPresentOrElse(
                            team -> members.computeIfAbsent(team.name(), _ -> new ArrayList<>())
                                    .add(owner(learner, Optional.empty())),
                            () -> without.add(learner));
        }
        List<Claim> claims = new ArrayList<>();
        members.forEach(
                (team, owners) -> claims.add(new Claim(keyOf(team), "the team " + team, owners, Optional.of(team))));
        members.keySet().stream()
                .filter(team -> !keyOf(team).equals(team) && UrlPattern.accepts(keyOf(team)))
                .findFirst()
                .ifPresent(team -> notices.accept("in the URL, a team's name with spaces has hyphens and lower case: \""
                        + Harmless.name(team) + "\" is " + keyOf(team)));
        return of(pattern, claims, roster, without, true);
    }

    private static String keyOf(String team) {
        return team.contains(" ") ? team.replaceAll("[ -]+", "-").toLowerCase(Locale.ROOT) : team;
    }

    private static Owner owner(Learner learner, Optional<String> login) {
        return new Owner(learner.named() ? learner.name() : "", learner.ids(), login);
    }

    private static Targets of(
            UrlPattern pattern, List<Claim> claims, Roster roster, List<Learner> without, boolean statesTeams) {
        String kind = pattern.isOfTeams() ? "team" : "login";
        List<String> skipped = new ArrayList<>();
        List<Owner> cohort = new ArrayList<>();
        for (Learner learner : without) {
            skipped.add(Harmless.name(roster.labelOf(learner)) + " has no " + kind);
            cohort.add(owner(learner, Optional.empty()));
        }
        // Most hosts ignore case.
        Map<String, List<Claim>> byKey = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        claims.forEach(claim ->
                byKey.computeIfAbsent(claim.key, _ -> new ArrayList<>()).add(claim));
        List<Target> all = new ArrayList<>();
        for (Claim claim : claims) {
            cohort.addAll(claim.owners);
            String start = Harmless.name(claim.label) + ": \"" + Harmless.name(claim.key) + "\" ";
            if (!UrlPattern.accepts(claim.key)) {
                skipped.add(start + "cannot be part of a URL. Write the " + kind + " as the repository's name has it,"
                        + " with only a-z, A-Z, 0-9, _, - and single dots");
            } else if (byKey.get(claim.key).size() > 1) {
                skipped.add(start + "would name the repository of several "
                        + (pattern.isOfTeams() ? "teams: rename one" : "learners: give each their own login"));
            } else {
                all.add(new Target(claim.key, pattern.urlOf(claim.key), claim.owners, claim.team));
            }
        }
        return new Targets(all, skipped, cohort, statesTeams);
    }

    /**
     * The repositories by the names of their folders. A name differs from the key only if Windows reserves it, if it is
     * very long, or if a recorded repository has it in another case.
     */
    Map<String, Target> byFolder(List<String> recorded) {
        Set<String> keys = all.stream().map(Target::key).collect(Collectors.toSet());
        Set<String> inAnyCase = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        inAnyCase.addAll(keys);
        FolderNames names = new FolderNames(recorded.stream()
                .filter(name -> inAnyCase.contains(name) && !keys.contains(name))
                .toList());
        Map<String, Target> byFolder = new LinkedHashMap<>();
        all.forEach(target -> byFolder.put(names.add(target.key()), target));
        return byFolder;
    }
}
