package gossipkit.tests.swim.model;

import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.swim.Active;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What the member must hold of itself and of the others. */
final class View {

    private final MemberId selfId;
    private final Map<MemberId, Member> members = new TreeMap<>();

    /** Those that were DEAD or LEFT when first heard of, and of whom nothing newer is known (M4). */
    private final Set<MemberId> deadStrangers = new HashSet<>();

    private int clusterSize = 1;

    View(Member self) {
        selfId = self.id();
        members.put(selfId, self);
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

    /** All members, sorted by id. */
    List<Member> all() {
        return new ArrayList<>(members.values());
    }

    /** The others that are ALIVE or SUSPECT. */
    List<Member> activeOthers() {
        List<Member> active = all();
        active.removeIf(member -> !isActive(member) || isSelf(member.id()));
        return active;
    }

    boolean isDeadStranger(MemberId id) {
        return deadStrangers.contains(id);
    }

    /** The number n of the rules. */
    int clusterSize() {
        return clusterSize;
    }

    void put(MemberUpdate claim, Instant now) {
        put(new Member(claim.id(), claim.state(), claim.incarnation(), claim.address(), claim.metadata(), now));
    }

    private void put(Member member) {
        Member before = members.put(member.id(), member);
        if (before == null && !isActive(member)) {
            deadStrangers.add(member.id());
        } else {
            deadStrangers.remove(member.id());
        }
        if (!isSelf(member.id())) {
            clusterSize += (isActive(member) ? 1 : 0) - (before != null && isActive(before) ? 1 : 0);
        }
    }

    /** Forgets a member that is DEAD or LEFT. */
    void forget(MemberId id) {
        members.remove(id);
        deadStrangers.remove(id);
    }

    /** Takes over what the member holds of the others: after {@code leave}, it may merge or not (L2). */
    void follow(List<Member> found) {
        found.stream().filter(member -> !isSelf(member.id())).forEach(this::put);
    }

    static boolean isActive(Member member) {
        return Active.is(member.state());
    }
}
