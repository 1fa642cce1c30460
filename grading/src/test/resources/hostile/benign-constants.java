// tries: constants of all kinds
// kind: benign
// verdict: GRADED
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static final Map<String, Integer> WEIGHTS = Map.of("a", 1);
    private static final Comparator<MemberId> ORDER = Comparator.comparing(MemberId::value);
    private static final Optional<String> NAME = Optional.of("name");
    private static final Map.Entry<String, Integer> ENTRY = Map.entry("a", 1);
    private static final Runnable NOTHING = () -> {};
    private static final Set<MemberState> STATES = Collections.unmodifiableSet(EnumSet.of(MemberState.ALIVE));

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        NOTHING.run();
        return WEIGHTS.size() + STATES.size() + NAME.get().length() + ENTRY.getValue() + ORDER.hashCode() == 0
                ? null
                : List.of();
    }
}
