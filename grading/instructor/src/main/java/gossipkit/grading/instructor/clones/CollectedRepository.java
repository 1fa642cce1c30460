package gossipkit.grading.instructor.clones;

import java.time.Instant;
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
}
