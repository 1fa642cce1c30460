package gossipkit.grading.instructor.collect;

import gossipkit.grading.instructor.clones.CollectedRepository.Owner;
import java.util.List;
import java.util.Optional;

/**
 * A repository that this run collects.
 *
 * @param key the login or team, as it stands in the URL
 */
record Target(String key, RemoteUrl url, List<Owner> owners, Optional<String> team) {}
