package gossipkit.grading.remote.disguise;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipAction.ScheduleTimer;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MembershipProtocol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A member that does what another does, but for what the rules leave free and the words of exceptions: actions come in
 * another order, and timers have other names, by chance.
 */
class Disguise implements MembershipProtocol {

    /** So many orders that every one of a short list comes up. */
    private static final int TURNS = 5_040;

    private final MembershipProtocol member;
    private final RandomGenerator chance;
    private final Map<String, String> shownNames = new HashMap<>();
    private final Map<String, String> ownNames = new HashMap<>();

    /**
     * @param member makes the other
     * @param chance rules the order and the names
     */
    Disguise(Call<MembershipProtocol> member, RandomGenerator chance) {
        this.member = Call.result(member);
        this.chance = chance;
    }

    @Override
    public List<GossipAction> bootstrap(List<Address> seeds) {
        return act(() -> member.bootstrap(seeds));
    }

    @Override
    public List<GossipAction> tick() {
        return act(member::tick);
    }

    @Override
    public List<GossipAction> handleMessage(Address from, GossipMessage message) {
        return act(() -> member.handleMessage(from, message));
    }

    @Override
    public List<GossipAction> handleTimer(String name) {
        // A name that was never shown is unknown, even if it is one of the member's own.
        String own = name == null ? null : ownNames.getOrDefault(name, "unknown " + name);
        return act(() -> member.handleTimer(own));
    }

    @Override
    public List<GossipAction> updateMetadata(String key, String value) {
        return act(() -> member.updateMetadata(key, value));
    }

    @Override
    public List<GossipAction> leave() {
        return act(member::leave);
    }

    private List<GossipAction> act(Call<List<GossipAction>> call) {
        List<GossipAction> actions = Call.result(call);
        return actions == null ? null : new Rearranged<>(actions, chance.nextInt(TURNS), this::shown);
    }

    private GossipAction shown(GossipAction action) {
        return action instanceof ScheduleTimer timer
                ? new ScheduleTimer(shownNames.computeIfAbsent(timer.name(), this::newName), timer.delay())
                : action;
    }

    private String newName(String own) {
        String name = "timer-" + Long.toHexString(chance.nextLong());
        ownNames.put(name, own);
        return name;
    }

    @Override
    public List<Member> aliveMembers() {
        return Call.result(member::aliveMembers);
    }

    @Override
    public List<Member> allMembers() {
        return Call.result(member::allMembers);
    }

    @Override
    public int clusterSize() {
        return Call.result(member::clusterSize);
    }

    @Override
    public boolean isAlive(MemberId id) {
        return Call.result(() -> member.isAlive(id));
    }

    @Override
    public Optional<Map<String, String>> metadata(MemberId id) {
        return Call.result(() -> member.metadata(id));
    }
}
