package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.NameMatch;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.table.NormalizedWords;
import gossipkit.grading.instructor.clones.CollectedRepository.Owner;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@link Rule#OWNER}: finds the owners that {@code collect} has recorded on the roster of a batch. */
public final class CollectedOwners {

    private CollectedOwners() {}

    /** By the name of each collected clone. The roster learns their logins, and their teams unless it has its own. */
    public static Map<String, NameMatch> on(Roster roster, Collection<Clone> clones) {
        Map<String, NameMatch> matches = new HashMap<>();
        boolean hasTeams = roster.teams().hasDeclared();
        for (Clone clone : clones) {
            clone.collected().ifPresent(record -> matches.put(clone.name(), match(record, roster, hasTeams)));
        }
        if (hasTeams) {
            Set<String> teams =
                    clones.stream().flatMap(clone -> teamOf(clone).stream()).collect(Collectors.toSet());
            clones.forEach(clone -> teamOf(clone)
                    .ifPresent(team ->
                            matches.compute(clone.name(), (_, match) -> withoutMoved(match, team, teams, roster))));
        }
        return matches;
    }

    private static Optional<String> teamOf(Clone clone) {
        return clone.collected()
                .filter(CollectedRepository::isOfTeam)
                .flatMap(CollectedRepository::team)
                .map(NormalizedWords::key);
    }

    /** A learner whom the batch has in another collected team owns neither repository until collect agrees. */
    private static NameMatch withoutMoved(NameMatch match, String team, Set<String> collected, Roster roster) {
        List<Learner> staying = match.learners().stream()
                .filter(learner -> roster.teams()
                        .of(learner)
                        .map(now -> NormalizedWords.key(now.name()))
                        .filter(now -> !now.equals(team) && collected.contains(now))
                        .isEmpty())
                .toList();
        if (!match.isSure()) {
            return match;
        }
        return staying.isEmpty()
                ? NameMatch.unclear(
                        staying, "was collected for learners who are now in other teams: run collect with these teams")
                : NameMatch.sure(staying);
    }

    private static NameMatch match(CollectedRepository record, Roster roster, boolean hasTeams) {
        List<Learner> learners = new ArrayList<>();
        for (Owner owner : record.owners()) {
            List<Learner> found = find(owner, roster);
            if (found.size() > 1) {
                return NameMatch.unclear(
                        found,
                        "was collected for " + labelOf(owner) + ", who fits " + found.size()
                                + " learners on the roster: run collect with this roster");
            }
            found.forEach(
                    learner -> owner.login().ifPresent(login -> roster.logins().add(login, learner)));
            learners.addAll(found);
        }
        if (record.team().isPresent() && !hasTeams) {
            learners.forEach(
                    learner -> roster.teams().add(learner, record.team().get(), "team"));
            learners.forEach(
                    learner -> roster.teams().declare(learner, record.team().get()));
        }
        if (!learners.isEmpty()) {
            return NameMatch.sure(learners);
        }
        return NameMatch.unclear(
                learners,
                record.owners().isEmpty()
                        ? "is no longer collected for anybody: enter it as submission in --adjust if it counts"
                        : "was collected for " + labelOf(record.owners().getFirst())
                                + ", who is not on the roster: unless they have left, run collect with this roster");
    }

    /**
     * A login or an address decides, even after a change of name. Two rosters may give one number to different people, so
     * that needs the name too. A name alone is enough only where there are no ids to compare, since a namesake may have left.
     */
    private static List<Learner> find(Owner owner, Roster roster) {
        List<Learner> byId = owner.ids().stream()
                .flatMap(id -> Stream.of(id, id.split("@", 2)[0]))
                .flatMap(id -> roster.withId(id).stream())
                .filter(learner -> owner.name().isEmpty() || !learner.named() || learner.answersTo(owner.name()))
                .distinct()
                .toList();
        List<Learner> found = !byId.isEmpty()
                ? byId
                : owner.ids().stream()
                        .filter(id -> !id.matches("\\d+"))
                        .flatMap(id -> roster.withId(id).stream())
                        .distinct()
                        .toList();
        return !found.isEmpty() || owner.name().isEmpty()
                ? found
                : roster.withNameOrId(owner.name()).stream()
                        .filter(learner ->
                                owner.ids().isEmpty() || learner.ids().isEmpty())
                        .toList();
    }

    private static String labelOf(Owner owner) {
        return Harmless.name(owner.name().isEmpty() ? String.join(", ", owner.ids()) : owner.name());
    }
}
