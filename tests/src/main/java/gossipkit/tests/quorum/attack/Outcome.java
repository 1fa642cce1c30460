package gossipkit.tests.quorum.attack;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.quorum.QuorumAction.Deliver;
import gossipkit.quorum.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What the honest members have broadcast in an {@link Attack}, and what each of them has delivered. */
public record Outcome(List<Broadcast> broadcasts, Map<Address, List<Deliver>> deliveries) {

    /** A broadcast by the member {@code origin}. It omits the slot number, so a subject may number in another way. */
    record Broadcast(Address origin, Bytes payload) {

        static Broadcast of(Deliver delivery) {
            return new Broadcast(delivery.slot().origin(), delivery.payload());
        }
    }

    /** How many deliveries of honest members' broadcasts are missing. */
    public long missing() {
        return deliveries.values().stream()
                .mapToLong(own -> countUnmatched(broadcasts, ofHonestOrigins(own)))
                .sum();
    }

    /** How many deliveries repeat an earlier one, or are of what their honest origin never broadcast. */
    public long unfounded() {
        return deliveries.values().stream()
                .mapToLong(own -> countUnmatched(ofHonestOrigins(own), broadcasts) + repeatsInLiarSlots(own))
                .sum();
    }

    /** How many deliveries there are in the slots of faulty members. */
    public long ofLiars() {
        return all().filter(delivery -> !hasHonestOrigin(delivery)).count();
    }

    /** In how many slots (numbered broadcasts) honest members deliver different payloads. */
    public long splitSlots() {
        return slots().filter(slot -> deliveriesIn(slot).distinct().count() > 1).count();
    }

    /** How many members lack a slot that another one has delivered. */
    public long leftBehind() {
        return deliveries.values().stream()
                .map(own -> own.stream().map(Deliver::slot).toList())
                .filter(own -> !slots().allMatch(own::contains))
                .count();
    }

    private List<Broadcast> ofHonestOrigins(List<Deliver> own) {
        return own.stream().filter(this::hasHonestOrigin).map(Broadcast::of).toList();
    }

    private long repeatsInLiarSlots(List<Deliver> own) {
        List<Slot> slots = own.stream()
                .filter(delivery -> !hasHonestOrigin(delivery))
                .map(Deliver::slot)
                .toList();
        return slots.size() - slots.stream().distinct().count();
    }

    private boolean hasHonestOrigin(Deliver delivery) {
        return deliveries.containsKey(delivery.slot().origin());
    }

    private static int countUnmatched(List<Broadcast> these, List<Broadcast> others) {
        List<Broadcast> left = new ArrayList<>(these);
        others.forEach(left::remove);
        return left.size();
    }

    private Stream<Slot> slots() {
        return all().map(Deliver::slot).distinct();
    }

    private Stream<Deliver> deliveriesIn(Slot slot) {
        return all().filter(delivery -> delivery.slot().equals(slot));
    }

    private Stream<Deliver> all() {
        return deliveries.values().stream().flatMap(List::stream);
    }
}
