package gossipkit.tests.swim.history;

import gossipkit.net.Address;
import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Awkward;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.history.Claiming.Difference;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds the claims for SWIM histories. A peer's address and metadata depend only on its incarnation. */
final class ClaimFactory {

    /** A value that fits into no datagram. */
    static final String BULK = "v".repeat(Awkward.HUGE);

    static final String BULK_IN_WORDS = "a metadata value of " + BULK.length() + " characters";

    /** Keys come and go, values are empty, and several members have equal metadata. */
    private static final List<Map<String, String>> METADATA = List.of(
            Map.of(), Map.of("role", "a"), Map.of("role", "b", "zone", "a"), Map.of("zone", ""), Map.of("role", "a"));

    private static final int ADDRESS_CYCLE = 3;

    /** After so many incarnations, address and metadata repeat. */
    static final int CYCLE = ADDRESS_CYCLE * METADATA.size();

    private ClaimFactory() {}

    static MemberUpdate aboutOther(Peer peer, MemberState state, long incarnation) {
        Address address = (incarnation % ADDRESS_CYCLE == 2 ? peer.moved() : peer).address();
        Map<String, String> metadata = incarnation == Incarnation.BULKY.number()
                ? Map.of("key", BULK)
                : METADATA.get((int) (incarnation % METADATA.size()));
        return new MemberUpdate(peer.id(), state, incarnation, address, metadata);
    }

    static MemberUpdate aboutSelf(Member self, MemberState state, long incarnation) {
        return new MemberUpdate(self.id(), state, incarnation, self.address(), self.metadata());
    }

    /** Returns the claim as the member might have made it before a restart: with other metadata or address. */
    static MemberUpdate ofEarlierLife(MemberUpdate claim, Difference difference) {
        Map<String, String> metadata = new TreeMap<>(claim.metadata());
        Address address = claim.address();
        switch (difference) {
            case ONE_MORE_KEY -> metadata.put("life", "earlier");
            case NO_METADATA -> metadata.clear();
            case OTHER_VALUES -> metadata.replaceAll((key, value) -> value + "!");
            case OTHER_ADDRESS -> address = Peer.number(Move.SELF).moved().address();
        }
        return new MemberUpdate(claim.id(), claim.state(), claim.incarnation(), address, metadata);
    }
}
