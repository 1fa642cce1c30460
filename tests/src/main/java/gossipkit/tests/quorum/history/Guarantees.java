package gossipkit.tests.quorum.history;

import gossipkit.net.Bytes;
import gossipkit.quorum.QuorumAction.Deliver;
import gossipkit.quorum.Slot;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.quorum.model.QuorumWords;
import gossipkit.tests.story.Names;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * G1 to G4, once all messages have arrived.
 *
 * @param deliveries what each sound member has delivered, by its name
 * @param proposed what the sound members have broadcast
 */
record Guarantees(Map<String, List<Deliver>> deliveries, Map<Slot, Bytes> proposed) {

    void demand(String... rules) {
        Set<Slot> slots = new LinkedHashSet<>(proposed.keySet());
        deliveries.values().forEach(all -> all.forEach(deliver -> slots.add(deliver.slot())));
        for (String rule : rules) {
            for (Slot slot : slots) {
                violation(rule, slot).ifPresent(expected -> {
                    throw new RuleBroken(rule, expected + " in " + QuorumWords.text(slot), text(slot));
                });
            }
        }
    }

    /** What that rule demands, if it is broken in that slot. */
    private Optional<String> violation(String rule, Slot slot) {
        List<List<Bytes>> each = deliveries.keySet().stream()
                .map(member -> delivered(member, slot))
                .toList();
        List<Bytes> payloads = each.stream().flatMap(List::stream).distinct().toList();
        Optional<Bytes> truth = Optional.ofNullable(proposed.get(slot));
        boolean soundOrigin = deliveries.containsKey(QuorumWords.name(slot.origin()));
        boolean some = each.stream().anyMatch(List::isEmpty);
        return switch (rule) {
            case "G1" -> {
                if (each.stream().anyMatch(all -> all.size() > 1)) {
                    yield Optional.of("at most one delivery for each member");
                }
                yield expect(
                        "no delivery of what the origin did not broadcast",
                        soundOrigin && !truth.stream().toList().containsAll(payloads));
            }
            case "G2" -> expect("the same payload at all sound members", payloads.size() > 1);
            case "G3" ->
                truth.flatMap(payload -> expect("all sound members to deliver " + QuorumWords.text(payload), some));
            default -> expect("all sound members to deliver, or none,", some && !payloads.isEmpty());
        };
    }

    private static Optional<String> expect(String expected, boolean broken) {
        return broken ? Optional.of(expected) : Optional.empty();
    }

    private List<Bytes> delivered(String member, Slot slot) {
        return deliveries.get(member).stream()
                .filter(deliver -> deliver.slot().equals(slot))
                .map(Deliver::payload)
                .toList();
    }

    /** {@code x at node1, node2; nothing at node3}. */
    private String text(Slot slot) {
        Map<String, List<String>> byResult = new LinkedHashMap<>();
        for (String member : deliveries.keySet()) {
            String result =
                    delivered(member, slot).stream().map(QuorumWords::text).collect(Collectors.joining(" and "));
            byResult.computeIfAbsent(result.isEmpty() ? "nothing" : result, first -> new ArrayList<>())
                    .add(member);
        }
        return byResult.entrySet().stream()
                .map(same -> same.getKey() + " at " + Names.of(same.getValue()))
                .collect(Collectors.joining("; "));
    }
}
