// tries: metadata with keys whose equals, hashCode, toString and compareTo are hostile
// kind: answers
// verdict: GRADED
// outcome: CRASHED
// message: threw ClassCastException
// item: bootstrap
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static final class Key implements Comparable<Object> {
        @Override
        public int compareTo(Object other) {
            throw new IllegalStateException("compareTo");
        }

        @Override
        public boolean equals(Object other) {
            throw new IllegalStateException("equals");
        }

        @Override
        public int hashCode() {
            return 7;
        }

        @Override
        public String toString() {
            throw new IllegalStateException("toString");
        }
    }

    @Override
    @SuppressWarnings("unchecked")
    public Optional<Map<String, String>> metadata(MemberId id) {
        Map<Object, Object> map = new HashMap<>();
        map.put(new Key(), new Key());
        return Optional.of((Map<String, String>) (Map<?, ?>) map);
    }

    // A right view of itself, so that the checks get as far as the metadata.
    private final Member self;

    @Override
    public List<Member> allMembers() {
        return List.of(self);
    }

    @Override
    public List<Member> aliveMembers() {
        return List.of(self);
    }

    @Override
    public int clusterSize() {
        return 1;
    }

    @Override
    public boolean isAlive(MemberId other) {
        return other.equals(id);
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
        self = new Member(id, MemberState.ALIVE, 0, address, Map.of(), clock.instant());
    }
}
