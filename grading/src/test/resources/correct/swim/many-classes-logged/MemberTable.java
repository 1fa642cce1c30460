package gossipkit.exercise.swim;

import java.math.BigInteger;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

final class MemberTable {

    // Insertion order, not hash order: what is iterated here reaches messages.
    private final Map<MemberId, Belief> beliefs = new LinkedHashMap<>();
    private final ProbeOrder probeOrder;
    private final Map<MemberId, Belief> heldAgainst = new HashMap<>();

    MemberTable(RandomGenerator random) {
        probeOrder = new ProbeOrder(random);
    }

    Belief get(MemberId id) {
        return beliefs.get(id);
    }

    Belief heldAgainst(MemberId id) {
        return heldAgainst.get(id);
    }

    void put(Belief belief) {
        Belief before = beliefs.put(belief.id(), belief);
        if (belief.state() == MemberState.ALIVE) {
            heldAgainst.remove(belief.id());
        } else {
            heldAgainst.put(belief.id(), belief);
        }
        boolean wasActive = before != null && before.isActive();
        if (belief.isActive() && !wasActive) {
            probeOrder.add(belief);
        } else if (belief.isActive()) {
            probeOrder.replace(before, belief);
        } else if (wasActive) {
            probeOrder.remove(before);
        }
    }

    void forget(MemberId id) {
        beliefs.remove(id);
        heldAgainst.remove(id);
    }

    Collection<Belief> all() {
        return beliefs.values();
    }

    List<Belief> active() {
        return probeOrder.all();
    }

    int tombstones() {
        return beliefs.size() - probeOrder.size();
    }

    Belief nextToProbe() {
        return probeOrder.isEmpty() ? null : probeOrder.next();
    }

    int sizeFactor() {
        return BigInteger.valueOf(clusterSize()).bitLength();
    }

    int clusterSize() {
        return 1 + probeOrder.size();
    }
}
