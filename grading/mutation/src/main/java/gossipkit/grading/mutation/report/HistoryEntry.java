package gossipkit.grading.mutation.report;

import gossipkit.grading.core.base.WireText;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One report of a {@link History}. Only this class knows what earlier releases have stored.
 *
 * @param json the report as it was stored, which is written back unchanged
 * @param report the same in today's form
 */
record HistoryEntry(String json, Snapshot report) {

    /** The ids of the mutants that releases 1.2.0 to 1.5.0 generated for an imported lab. */
    private static final Pattern GENERATED = Pattern.compile(".+-(boundary|call|condition|operator|result|sign)-\\d+");

    /** Empty if that is no whole report. */
    static Optional<HistoryEntry> read(JsonNode stored) {
        if (!Stream.of("checks", "mutants", "survivors").allMatch(stored::hasNonNull)) {
            return Optional.empty();
        }
        ObjectNode filledIn = stored.asObject().deepCopy();
        // Before 1.6.0, a report had no score of the written mutants. It can be counted if none was generated.
        JsonNode mutants = stored.get("mutants");
        if (!stored.hasNonNull("written")
                && mutants.properties().stream()
                        .noneMatch(mutant -> GENERATED.matcher(mutant.getKey()).matches())) {
            long killed = mutants.findValuesAsString("status").stream()
                    .filter("KILLED"::equals)
                    .count();
            filledIn.putObject("written").put("killed", killed).put("of", mutants.size());
        }
        return Optional.of(new HistoryEntry(stored.toString(), WireText.read(filledIn, Snapshot.class)));
    }
}
