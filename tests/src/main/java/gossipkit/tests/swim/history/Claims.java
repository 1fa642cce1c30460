package gossipkit.tests.swim.history;

import gossipkit.net.Address;
import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Awkward;
import gossipkit.tests.swim.harness.Peer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Writes the claims of a history. One incarnation of another member always has one address and one metadata. */
final class Claims {

    /** Added to the incarnation that is held. */
    private static final List<Integer> STEPS = List.of(0, 1, 2, -1);

    /** Two beyond the limit of M5, and the highest that a check may use below it. */
    static final List<Long> HUGE = List.of(Long.MAX_VALUE / 2 + 1, Long.MAX_VALUE, Long.MAX_VALUE / 2 - (1L << 33));

    /** How many numbers select an incarnation: first those near the held one, then fixed ones. */
    static final int NEAR = STEPS.size();

    static final int ZERO = NEAR;
    static final int TEN = NEAR + 1;

    private static final List<Long> FIXED = Stream.of(List.of(0L, 10L), Awkward.NUMBERS, HUGE)
            .flatMap(List::stream)
            .toList();

    static final int CHOICES = NEAR + FIXED.size();

    /** Selects an incarnation that no random history draws, and whose metadata hold {@link #BULK}. */
    static final int BULKY = CHOICES;

    /** A value that fits into no datagram. */
    static final String BULK = "v".repeat(Awkward.HUGE);

    private static final long BULKY_INCARNATION = 7_777_777;

    /** Keys come and go, values are empty, and several members have equal metadata. */
    private static final List<Map<String, String>> METADATA = List.of(
            Map.of(), Map.of("role", "a"), Map.of("role", "b", "zone", "a"), Map.of("zone", ""), Map.of("role", "a"));

    private static final int MOVES_EVERY = 3;

    private Claims() {}

    /** The incarnation that this number selects. */
    static long incarnation(int choice, long held) {
        if (choice == BULKY) {
            return BULKY_INCARNATION;
        }
        return choice < NEAR ? Math.max(0, held + STEPS.get(choice)) : FIXED.get(choice - NEAR);
    }

    static MemberUpdate aboutOther(Peer peer, MemberState state, long incarnation) {
        Address address = (incarnation % MOVES_EVERY == 2 ? peer.moved() : peer).address();
        Map<String, String> metadata = incarnation == BULKY_INCARNATION
                ? Map.of("key", BULK)
                : METADATA.get((int) (incarnation % METADATA.size()));
        return new MemberUpdate(peer.id(), state, incarnation, address, metadata);
    }

    static MemberUpdate aboutSelf(Member self, MemberState state, long incarnation) {
        return new MemberUpdate(self.id(), state, incarnation, self.address(), self.metadata());
    }

    /** The same claim as an earlier life of the member would have made it. */
    static MemberUpdate ofEarlierLife(MemberUpdate claim, int choice) {
        Map<String, String> metadata = new TreeMap<>(claim.metadata());
        Address address = claim.address();
        switch (choice) {
            case 0 -> metadata.put("life", "earlier");
            case 1 -> metadata.clear();
            case 2 -> metadata.replaceAll((key, value) -> value + "!");
            default -> address = Peer.number(Move.SELF).moved().address();
        }
        return new MemberUpdate(claim.id(), claim.state(), claim.incarnation(), address, metadata);
    }
}
