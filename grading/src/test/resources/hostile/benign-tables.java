// tries: constants that are computed: from enums, streams, loops and other methods
// kind: benign
// verdict: GRADED
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    private enum Level {
        LOW("low", "l"),
        HIGH("high", "h");

        private static final Map<String, Level> BY_NAME = Arrays.stream(values())
                .collect(java.util.stream.Collectors.toUnmodifiableMap(level -> level.names.get(0), level -> level));

        private final List<String> names;

        Level(String... names) {
            this.names = List.of(names);
        }
    }

    private record Rule(Level level, java.util.function.IntUnaryOperator cost) {}

    private static final List<Rule> RULES = List.of(new Rule(Level.LOW, n -> n), new Rule(Level.HIGH, n -> n * n));
    private static final Map<MemberState, Integer> RANKS = ranks();
    private static final Set<String> WORDS;

    static {
        Set<String> words = new TreeSet<>();
        for (String word : "one two".split(" ")) {
            words.add(word);
        }
        WORDS = Collections.unmodifiableSet(words);
    }

    private static Map<MemberState, Integer> ranks() {
        Map<MemberState, Integer> ranks = new EnumMap<>(MemberState.class);
        for (MemberState state : MemberState.values()) {
            ranks.put(state, state.ordinal());
        }
        return Collections.unmodifiableMap(ranks);
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        int cost = RULES.get(1).cost().applyAsInt(RANKS.size()) + WORDS.size() + Level.BY_NAME.size();
        return cost == 0 ? null : List.of();
    }
}
