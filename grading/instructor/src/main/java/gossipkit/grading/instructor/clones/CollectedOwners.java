package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.NameMatch;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.instructor.clones.CollectedRepository.Owner;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
        return matches;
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

    /** A name alone is enough only where there are no ids to compare, since a namesake may have left. */
    private static List<Learner> find(Owner owner, Roster roster) {
        List<Learner> byId = owner.ids().stream()
                .flatMap(id -> Stream.of(id, id.split("@", 2)[0]))
                .flatMap(id -> roster.withId(id).stream())
                .filter(learner -> owner.name().isEmpty() || !learner.named() || learner.answersTo(owner.name()))
                .distinct()
                .toList();
        return !byId.isEmpty() || owner.name().isEmpty()
                ? byId
                : roster.withNameOrId(owner.name()).stream()
                        .filter(learner ->
                                owner.ids().isEmpty() || learner.ids().isEmpty())
                        .toList();
    }

    private static String labelOf(Owner owner) {
        return Harmless.name(owner.name().isEmpty() ? String.join(", ", owner.ids()) : owner.name());
    }
}
