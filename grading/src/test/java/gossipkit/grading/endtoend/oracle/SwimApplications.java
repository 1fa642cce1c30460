package gossipkit.grading.endtoend.oracle;

import gossipkit.sim.SwimInvariant;
import gossipkit.swim.GossipAction;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MembershipProtocol;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What the applications above the members of a {@link SwimOracle} see, in reported changes and in queries. */
final class SwimApplications implements SwimInvariant {

    private final Map<MemberId, Map<MemberId, MemberState>> reported = new TreeMap<>();
    private final Set<MemberId> excused = new TreeSet<>();
    private boolean calm = true;
    private long messages;
    private Optional<String> firstHarm = Optional.empty();

    @Override
    public String name() {
        return "applications";
    }

    @Override
    public Optional<String> brokenBy(SwimInvariant.Step step) {
        for (GossipAction action : step.actions()) {
            if (action instanceof GossipAction.Send) {
                messages++;
            } else if (action instanceof GossipAction.MembershipChange change) {
                reportsOf(step.member()).put(change.member(), change.newState());
                boolean alarm =
                        change.newState() == MemberState.DEAD || calm && change.newState() == MemberState.SUSPECT;
                require(
                        !alarm || excused.contains(change.member()),
                        step.member() + " reports the running " + change.member() + " " + change.newState());
            }
        }
        return Optional.empty();
    }

    /** This member may be declared dead. Its silence as a relay may make others suspects. */
    void excuse(MemberId member) {
        excused.add(member);
        allowSuspicions();
    }

    void allowSuspicions() {
        calm = false;
    }

    void expectCalm() {
        calm = true;
        excused.clear();
    }

    void forgetReportsOf(MemberId observer) {
        reported.remove(observer);
    }

    void requireGone(MemberId observer, MembershipProtocol protocol, MemberId gone) {
        require(
                protocol.allMembers().stream().noneMatch(one -> one.id().equals(gone) && isActive(one.state())),
                observer + " still has " + gone + " in its view");
        require(
                !protocol.isAlive(gone) && !aliveIds(protocol).contains(gone),
                observer + " answers that " + gone + " is alive");
        require(!isActive(reportsOf(observer).get(gone)), observer + " has not reported that " + gone + " is gone");
    }

    void requireAlive(MemberId observer, MembershipProtocol protocol, List<MemberId> all) {
        List<MemberId> alive = aliveIds(protocol);
        for (MemberId other : all) {
            if (!other.equals(observer)) {
                require(
                        alive.contains(other) && protocol.isAlive(other),
                        observer + " answers that " + other + " is not alive");
                require(
                        reportsOf(observer).get(other) == MemberState.ALIVE,
                        observer + " has not reported that " + other + " is alive");
            }
        }
    }

    void require(boolean holds, String harm) {
        if (!holds && firstHarm.isEmpty()) {
            firstHarm = Optional.of(harm);
        }
    }

    Optional<String> firstHarm() {
        return firstHarm;
    }

    long messages() {
        return messages;
    }

    private Map<MemberId, MemberState> reportsOf(MemberId observer) {
        return reported.computeIfAbsent(observer, any -> new TreeMap<>());
    }

    private static List<MemberId> aliveIds(MembershipProtocol protocol) {
        return protocol.aliveMembers().stream().map(Member::id).toList();
    }

    private static boolean isActive(MemberState state) {
        return state == MemberState.ALIVE || state == MemberState.SUSPECT;
    }
}
