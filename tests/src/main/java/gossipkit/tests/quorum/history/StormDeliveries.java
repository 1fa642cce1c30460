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
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks rules G1 to G4 of "quorum" at the end of a {@link Storm}. It compares what each sound (non-faulty) member, by
 * name, has delivered with what the sound members have proposed.
 */
record StormDeliveries(Map<String, List<Deliver>> deliveries, Map<Slot, Bytes> proposed) {

    void demand(String... rules) {
        Set<Slot> slots = new LinkedHashSet<>(proposed.keySet());
        deliveries.values().forEach(all -> all.forEach(deliver -> slots.add(deliver.slot())));
        for (String rule : rules) {
            for (Slot slot : slots) {
                demand(rule, slot);
            }
        }
    }

    private void demand(String rule, Slot slot) {
        List<List<Bytes>> perMember = deliveries.keySet().stream()
                .map(member -> delivered(member, slot))
                .toList();
        List<Bytes> payloads =
                perMember.stream().flatMap(List::stream).distinct().toList();
        Bytes sent = proposed.get(slot);
        boolean soundOrigin = deliveries.containsKey(QuorumWords.name(slot.origin()));
        boolean missing = perMember.stream().anyMatch(List::isEmpty);
        switch (rule) {
            case "G1" -> { // G1 is integrity, G2 consistency, G3 validity, and G4 totality.
                boolean repeated = perMember.stream().anyMatch(all -> all.size() > 1);
                boolean invented = soundOrigin && payloads.stream().anyMatch(one -> !one.equals(sent));
                forbid("G1.no-duplication", repeated, "at most one delivery at each member", slot);
                forbid("G1.integrity", invented, "no delivery of what the origin did not broadcast", slot);
            }
            case "G2" -> forbid("G2", payloads.size() > 1, "the same payload at all sound members", slot);
            case "G3" -> forbid("G3.validity", sent != null && missing, "a delivery at all sound members", slot);
            default -> forbid("G4", missing && !payloads.isEmpty(), "a delivery at all sound members or at none", slot);
        }
    }

    private void forbid(String clause, boolean broken, String expected, Slot slot) {
        if (broken) {
            throw new RuleBroken(clause, expected + " in " + QuorumWords.text(slot), text(slot));
        }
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
