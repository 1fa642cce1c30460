package gossipkit.grading.endtoend.fairness.swim;

import gossipkit.net.Address;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** What a member believes about itself and the others. "Active" means ALIVE or SUSPECT. */
final class View {

    private final MemberId selfId;
    private final Time time;
    private final Map<MemberId, Member> members = new TreeMap<>();
    /** Members whose first claim said DEAD or LEFT: only they themselves may be told (M4). */
    private final Set<MemberId> withheld = new LinkedHashSet<>();

    private int activeCount;

    View(MemberId selfId, Address selfAddress, Time time) {
        this.selfId = selfId;
        this.time = time;
        put(new MemberUpdate(selfId, MemberState.ALIVE, 0, selfAddress, Map.of()));
    }

    static boolean isActive(Member member) {
        return member.state() == MemberState.ALIVE || member.state() == MemberState.SUSPECT;
    }

    static boolean isAlive(Member member) {
        return member.state() == MemberState.ALIVE;
    }

    MemberId selfId() {
        return selfId;
    }

    Member self() {
        return members.get(selfId);
    }

    boolean hasLeft() {
        return self().state() == MemberState.LEFT;
    }

    /** Whether the member still does an activity that L2 lets it stop after leaving. */
    boolean continues(Choice activity) {
        return activity.isOn() || !hasLeft();
    }

    Optional<Member> find(MemberId id) {
        return Optional.ofNullable(members.get(id));
    }

    /** The current belief about a member, if its incarnation is still that of the earlier belief. */
    Optional<Member> atSameIncarnation(Member earlier) {
        return find(earlier.id()).filter(member -> member.incarnation() == earlier.incarnation());
    }

    List<Member> all() {
        return List.copyOf(members.values());
    }

    List<Member> matching(Predicate<Member> condition) {
        return members.values().stream().filter(condition).toList();
    }

    List<Member> others(Predicate<Member> condition) {
        return matching(condition.and(member -> !member.id().equals(selfId)));
    }

    boolean isWithheld(MemberId id) {
        return withheld.contains(id);
    }

    /** L(n) of the instructions. */
    int logSize() {
        return Integer.SIZE - Integer.numberOfLeadingZeros(activeCount);
    }

    Member put(MemberUpdate claim) {
        Member member = new Member(
                claim.id(), claim.state(), claim.incarnation(), claim.address(), claim.metadata(), time.now());
        Member old = members.put(claim.id(), member);
        if (old != null && isActive(old)) {
            activeCount--;
        }
        withheld.remove(claim.id());
        if (isActive(member)) {
            activeCount++;
        } else if (old == null) {
            withheld.add(claim.id());
        }
        return member;
    }

    void forgetInactive(MemberId id) {
        members.remove(id);
        withheld.remove(id);
    }
}
