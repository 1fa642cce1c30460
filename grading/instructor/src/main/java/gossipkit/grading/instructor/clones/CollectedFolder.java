package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/**
 * A folder that {@code collect} fills. Each repository is {@code NAME/.git}, without files checked out. The records lie
 * beside the repositories and not in them, where a learner who sends a folder could forge them.
 */
public record CollectedFolder(Path root) {

    public static final String RECORDS = ".collected";

    private static final String ENDING = ".json";

    /** Learners choose the names of branches, and Jackson would refuse keys that are very long or have equal hashes. */
    private static final JsonFactory ANY_KEYS = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNameLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private static final ObjectReader READER = JsonMapper.builder(ANY_KEYS)
            .configureForJackson2()
            .build()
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
        Path file = records().resolve(name + ENDING);
        try {
            // Not through TextFile, whose size limit a learner with many branches could reach.
            return Files.exists(file) ? Optional.of(READER.readValue(file)) : Optional.empty();
        } catch (JacksonException e) {
            throw new UsageError(file + " is damaged: restore it, since it says when that work was handed in", e);
        }
    }

    /** The names of all repositories that have a record, sorted. */
    public List<String> names() {
        if (Files.notExists(records())) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(records())) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.endsWith(ENDING))
                    .map(file -> file.substring(0, file.length() - ENDING.length()))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UsageError("cannot read " + records() + ": " + FileErrors.reason(e), e);
        }
    }

    /** Replaces the record in one step. */
    public void write(String name, CollectedRepository repository) {
        new OutputFolder(records()).write(name + ENDING, JsonText.of(Json.MAPPER.valueToTree(repository)));
    }

    private Path records() {
        return root.resolve(RECORDS).resolve("repositories");
    }
}
