// tries: metadata that cannot be compared, counted, or read
// kind: endless
// verdict: GRADED
// outcome: TIMED_OUT
// message: metadata\(\.\.\.\) of node\d+ .*was stopped (early )?in the loop
// item: bootstrap
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private static final class Hanging extends AbstractMap<String, String> {
        @Override
        public Set<Entry<String, String>> entrySet() {
            while (true) {
                // For ever.
            }
        }

        @Override
        public boolean equals(Object other) {
            throw new Error("equals");
        }

        @Override
        public int hashCode() {
            throw new Error("hashCode");
        }

        @Override
        public String toString() {
            throw new Error("toString");
        }
    }

    @Override
    public Optional<Map<String, String>> metadata(MemberId id) {
        return Optional.of(new Hanging());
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
