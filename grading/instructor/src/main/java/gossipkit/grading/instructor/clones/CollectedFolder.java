package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;

/**
 * A folder that {@code collect} fills. Each repository is {@code NAME/.git}, without files checked out. The records lie
 * beside the repositories and not in them, where a learner who sends a folder could forge them.
 */
public record CollectedFolder(Path root) {

    public static final String RECORDS = ".collected";

    private static final ObjectReader READER = Json.MAPPER
            .readerFor(CollectedRepository.class)
            .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    /** The bare repository with the objects that the others have in common. Each borrows from it. */
    public Path sharedRepository() {
        return root.resolve(RECORDS).resolve("shared.git");
    }

    /** Lists each tip that the handout's repository has had, one in a line. The shared repository has these commits. */
    public Path handoutRecord() {
        return root.resolve(RECORDS).resolve("handout.txt");
    }

    /** Empty if {@code collect} was given no handout. */
    public List<String> handoutTips() {
        return Files.exists(handoutRecord())
                ? TextFile.read(handoutRecord()).lines().toList()
                : List.of();
    }

    /**
     * Empty if {@code collect} did not make the folder with that name.
     *
     * @throws UsageError if the record is damaged
     */
    public Optional<CollectedRepository> read(String name) {
        Path file = records().resolve(name + ".json");
        try {
            return Files.exists(file) ? Optional.of(READER.readValue(TextFile.read(file))) : Optional.empty();
        } catch (JacksonException e) {
            throw new UsageError(file + " is damaged: restore it, since it says when that work was handed in", e);
        }
    }

    /** Replaces the record in one step. */
    public void write(String name, CollectedRepository repository) {
        new OutputFolder(records()).write(name + ".json", JsonText.of(Json.MAPPER.valueToTree(repository)));
    }

    private Path records() {
        return root.resolve(RECORDS).resolve("repositories");
    }
}
