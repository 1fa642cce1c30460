package gossipkit.tests.swim.model;

import gossipkit.net.Address;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Referee;
import gossipkit.tests.swim.Active;
import gossipkit.tests.swim.harness.Wording;
import gossipkit.tests.swim.model.Clause.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Part of the SWIM model: the view (membership list) that the member under test must have, itself included. */
final class ModelledView {

    private final MemberId selfId;
    private final Map<MemberId, Member> members = new HashMap<>();
    private final Map<MemberId, MemberUpdate> claims = new HashMap<>();
    private final List<Member> sorted = new ArrayList<>();

    /** The members that were DEAD or LEFT when first heard of, and of whom nothing newer is known (M4). */
    private final Set<MemberId> deadStrangers = new HashSet<>();

    /** For each entry whose deadline the member has missed, the state that it should have by now. */
    private final Map<Member, MemberState> overdue = new HashMap<>();

    private final Map<MemberUpdate, Boolean> hasEverWon = new HashMap<>();

    /** The correct entries that the model has overwritten in this call, to follow a bug of the member. */
    private final Map<MemberId, Member> pinned = new HashMap<>();

    private int clusterSize = 1;

    ModelledView(Member self) {
        selfId = self.id();
        put(self.toUpdate(), self.lastUpdate());
    }

    Member self() {
        return members.get(selfId);
    }

    boolean isSelf(MemberId id) {
        return id.equals(selfId);
    }

    boolean hasLeft() {
        return self().state() == MemberState.LEFT;
    }

    Optional<Member> get(MemberId id) {
        return Optional.ofNullable(members.get(id));
    }

    Optional<MemberUpdate> claim(MemberId id) {
        return Optional.ofNullable(claims.get(id));
    }

    MemberUpdate ownClaim() {
        return claims.get(selfId);
    }

    /** All members, sorted by id. The list changes with the view. */
    List<Member> all() {
        return sorted;
    }

    List<Member> activeOthers() {
        List<Member> active = new ArrayList<>(sorted);
        active.removeIf(member -> !isActive(member) || isSelf(member.id()));
        return active;
    }

    /** Names the member at the address, and its state, for a failure about a wrong receiver. */
    String describe(Address address) {
        return Wording.receiver(address)
                + at(address)
                        .map(member -> isSelf(member.id()) ? ", the member itself" : ", which is " + member.state())
                        .orElse(", an address that no member in the view has now");
    }

    Optional<Member> at(Address address) {
        return sorted.stream()
                .filter(member -> member.address().equals(address))
                .findFirst();
    }

    boolean isDeadStranger(MemberId id) {
        return deadStrangers.contains(id);
    }

    /** Records that the member's entry should have reached this state by now. */
    void markOverdue(MemberId id, MemberState state) {
        overdue.put(members.get(id), state);
    }

    /** Saves the current entry for this call's failure report, since the model may next copy the member's wrong one. */
    void pin(MemberId id) {
        pinned.putIfAbsent(id, members.get(id));
    }

    /** Drops the entries that {@link #pin} has saved, once the call has ended without failing the check. */
    void unpin() {
        pinned.clear();
    }

    /** The entry that a report shows as expected: without adopted bugs, and with any overdue state. */
    Member expectedInReport(Member followed) {
        Member held = pinned.getOrDefault(followed.id(), followed);
        MemberState state = overdue.getOrDefault(held, held.state());
        return new Member(held.id(), state, held.incarnation(), held.address(), held.metadata(), held.lastUpdate());
    }

    /** The number of ALIVE or SUSPECT members, this one included: n in the rules. */
    int clusterSize() {
        return clusterSize;
    }

    void put(MemberUpdate claim, Instant now) {
        Member member =
                new Member(claim.id(), claim.state(), claim.incarnation(), claim.address(), claim.metadata(), now);
        claims.put(claim.id(), claim);
        hasEverWon.put(claim, true);
        Member before = replace(member);
        if (before == null && !isActive(member)) {
            deadStrangers.add(member.id());
        } else {
            deadStrangers.remove(member.id());
        }
        if (!isSelf(member.id())) {
            clusterSize += (isActive(member) ? 1 : 0) - (before != null && isActive(before) ? 1 : 0);
        }
    }

    void recordLoss(MemberUpdate claim) {
        hasEverWon.putIfAbsent(claim, false);
    }

    boolean hasAlwaysLost(MemberUpdate claim) {
        return !hasEverWon.getOrDefault(claim, true);
    }

    /** Stores a member without touching its claim, and returns what was held before, or null. */
    Member replace(Member member) {
        int place = placeOf(member);
        if (place < 0) {
            sorted.add(-place - 1, member);
        } else {
            sorted.set(place, member);
        }
        return members.put(member.id(), member);
    }

    private int placeOf(Member member) {
        return Collections.binarySearch(sorted, member, Comparator.comparing(Member::id));
    }

    /** Forgets a member that is DEAD or LEFT. */
    void forget(MemberId id) {
        sorted.remove(placeOf(members.remove(id)));
        claims.remove(id);
        deadStrangers.remove(id);
    }

    /** Adopts the found entries about other members, since merging is optional after {@code leave} (L2). */
    void follow(List<Member> found) {
        for (Member member : found) {
            if (!isSelf(member.id()) && !Difference.isSame(member, members.get(member.id()))) {
                put(member.toUpdate(), member.lastUpdate());
            }
        }
    }

    /** Reports each difference from {@code found}, the result of {@code allMembers()}, or else a wrong order. */
    void judge(List<Member> found, Function<Difference, Reason> blame, Referee referee) {
        List<Difference> differences = Difference.between(this, found);
        differences.forEach(difference -> difference.blame(blame.apply(difference), this, referee));
        if (differences.isEmpty() && !isSortedById(found)) {
            List<MemberId> wanted = sorted.stream().map(Member::id).toList();
            List<MemberId> ids = found.stream().map(Member::id).toList();
            Clause.V1_SORTED_BY_ID.note(
                    referee, "the ids in allMembers(): " + Wording.against(wanted, ids), Wording.against(ids, wanted));
        }
    }

    private static boolean isSortedById(List<Member> members) {
        for (int place = 1; place < members.size(); place++) {
            if (members.get(place - 1).id().compareTo(members.get(place).id()) >= 0) {
                return false;
            }
        }
        return true;
    }

    static boolean isActive(Member member) {
        return Active.is(member.state());
    }
}
