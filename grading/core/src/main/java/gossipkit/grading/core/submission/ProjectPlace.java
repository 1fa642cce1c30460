package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;

/**
 * Where a handout has an imported lab's project. Paths start at the handout's root; a folder is empty or ends in /.
 *
 * @param sources the folder of the code that learners write
 * @param tests the folder of the visible tests and of the learners' own
 * @param java the project's Java release
 * @param given the files that an update of the handout replaces or removes
 * @param followsStarter whether the starter's folders are kept even without a build file. An update keeps this
 */
public record ProjectPlace(
        String folder, String sources, String tests, int java, List<String> given, boolean followsStarter) {

    /** The file of a handout that has the places, by lab. */
    public static final String FILE = "grading/projects.json";

    private static final String DAMAGED = FILE + " is damaged: restore it as it was handed out";

    /** A submission has a copy of the {@link #FILE} too, in which anything may be missing. */
    public ProjectPlace {
        Objects.requireNonNull(folder);
        Objects.requireNonNull(sources);
        Objects.requireNonNull(tests);
        given = List.copyOf(given);
    }

    /** The places in that handout; none if it has no project, or is no handout. */
    public static Map<String, ProjectPlace> in(Path root) {
        return Files.exists(root.resolve(FILE)) ? parse(TextFile.read(root.resolve(FILE))) : Map.of();
    }

    /** @throws UsageError if the text is not that of a {@link #FILE} */
    public static Map<String, ProjectPlace> parse(String json) {
        try {
            Map<String, ProjectPlace> places =
                    Json.MAPPER.readValue(json, new TypeReference<LinkedHashMap<String, ProjectPlace>>() {});
            if (places == null || places.containsValue(null)) {
                throw new UsageError(DAMAGED);
            }
            return places;
        } catch (JacksonException e) {
            throw new UsageError(DAMAGED, e);
        }
    }
}
