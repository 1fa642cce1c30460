package gossipkit.grading.importer.building;

import java.util.Optional;
import java.util.SortedMap;

/**
 * The project that a new handout of an imported lab would have, without the kit's files.
 *
 * @param files by the learners' paths
 * @param sources the folder of the code that learners write: empty, or ending with a slash
 * @param ownBuild empty if learners get a generated pom
 * @param note why they get a generated pom in place of the teacher's
 */
public record HandoutDraft(
        SortedMap<String, byte[]> files, String sources, Optional<BuildTool> ownBuild, Optional<String> note) {}
