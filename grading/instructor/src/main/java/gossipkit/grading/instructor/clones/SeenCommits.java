package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.gradebook.ledger.Rule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;

/**
 * {@link Rule#TURNED_UP}: the tips that each clone had in the first batch after its last accepted day. The record does
 * not say when that batch ran, so equal inputs give equal bytes.
 */
public final class SeenCommits {

    public static final String FILE = "seen-commits.json";

    private static final ObjectReader READER =
            Json.MAPPER.readerFor(Content.class).with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    /** @param closed the end of the last accepted day, which had passed */
    private record Seen(String closed, List<String> tips) {}

    private record Content(SortedMap<String, Seen> clones) {}

    private final Instant now;
    private final SortedMap<String, Seen> clones = new TreeMap<>();

    /** @throws UsageError if the record in that results folder is damaged */
    public SeenCommits(Path out, Instant now) {
        this.now = now;
        Path file = out.resolve(FILE);
        try {
            if (Files.exists(file)) {
                clones.putAll(READER.<Content>readValue(TextFile.read(file)).clones);
                clones.values().forEach(seen -> Instant.parse(seen.closed));
            }
        } catch (JacksonException | DateTimeParseException e) {
            throw new UsageError(file + " is damaged: restore it, or delete it. Then only the commits' dates count", e);
        }
    }

    /** Empty if no batch is known to have run since then. A later deadline or an extension voids the record. */
    Optional<List<String>> tipsAfter(Instant closed, String clone) {
        return Optional.ofNullable(clones.get(clone))
                .filter(seen -> !Instant.parse(seen.closed).isBefore(closed))
                .map(Seen::tips);
    }

    boolean hasPassed(Instant time) {
        return !now.isBefore(time);
    }

    /** Whether this batch is the first since then. */
    boolean isFirstAfter(Instant closed, String clone) {
        return hasPassed(closed) && tipsAfter(closed, clone).isEmpty();
    }

    void add(String clone, Instant closed, Collection<Commit> tips) {
        clones.put(
                clone,
                new Seen(
                        closed.toString(),
                        tips.stream().map(tip -> tip.id().name()).sorted().toList()));
    }

    public void write(RecordedFolder out) {
        if (!clones.isEmpty()) {
            out.write(FILE, JsonText.of(Json.MAPPER.valueToTree(new Content(clones))));
        }
    }
}
