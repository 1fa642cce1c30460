package gossipkit.grading.instructor.clones;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What {@code collect} has recorded of one repository.
 *
 * @param url where it was fetched from, without credentials
 * @param owners empty if a later roster has given its owners other repositories
 * @param team the team that the repository counts for
 * @param looks the oldest first
 * @param failure when the latest fetch began, if that has failed
 */
public record CollectedRepository(
        String url, List<Owner> owners, Optional<String> team, List<Look> looks, Optional<Instant> failure) {

    /**
     * A learner as the roster had them, so that a later roster or another platform's can find them.
     *
     * @param name empty if the roster has no names
     * @param ids student numbers, logins and e-mail addresses, but no number of a platform
     * @param login the login on the git host after which the repository is named
     */
    public record Owner(String name, List<String> ids, Optional<String> login) {}

    boolean isOfTeam() {
        return team.isPresent()
                && owners.stream().allMatch(owner -> owner.login().isEmpty());
    }

    /** After a fetch from that URL. If the clock was set back, the look gets the time of the one before it. */
    public CollectedRepository withLook(String from, Look look) {
        List<Look> all = new ArrayList<>(looks);
        Instant time = notBeforeLastLook(look.first());
        Instant first = !all.isEmpty() && all.getLast().sawSameAs(look)
                ? all.removeLast().first()
                : time;
        all.add(look.during(first, time));
        return new CollectedRepository(from, owners, team, all, Optional.empty());
    }

    public CollectedRepository withFailure(Instant began) {
        return new CollectedRepository(url, owners, team, looks, Optional.of(notBeforeLastLook(began)));
    }

    public CollectedRepository withOwners(List<Owner> newOwners, Optional<String> newTeam) {
        return new CollectedRepository(url, newOwners, newTeam, looks, failure);
    }

    private Instant notBeforeLastLook(Instant time) {
        return looks.isEmpty() || time.isAfter(looks.getLast().last())
                ? time
                : looks.getLast().last();
    }
}
