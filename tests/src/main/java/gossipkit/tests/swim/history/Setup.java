package gossipkit.tests.swim.history;

import gossipkit.swim.GossipConfig;
import gossipkit.tests.Awkward;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.history.Move.Kind;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a history fixes before the member is born: its settings, and the names of its peers. */
final class Setup {

    /** What a {@link Kind#SETTING} can set. Replay tokens hold the ordinals. */
    enum Setting {
        INTERVAL_MILLIS,
        TIMEOUT_PERCENT,
        INDIRECT_PROBES,
        SUSPICION_MULTIPLIER,
        FANOUT,
        MAX_PIGGYBACK,
        /** In tenths of a period; 0 is one millisecond, and below that it is endless. */
        RETENTION_TENTHS,
        /** Which of the awkward names the first peer has. */
        NAMES,
        /** A tick comes before the timers of its instant. */
        TICK_FIRST,
        RANDOM_STREAM;

        Move is(int value) {
            return new Move(Kind.SETTING, 0, ordinal(), value);
        }
    }

    private final Map<Setting, Integer> values = new EnumMap<>(Setting.class);

    Setup(List<Move> history) {
        history.stream()
                .filter(move -> move.kind() == Kind.SETTING)
                .forEach(move -> values.put(Setting.values()[move.what()], move.number()));
    }

    GossipConfig config() {
        GossipConfig usual = GossipConfig.defaults();
        long interval = values.getOrDefault(
                Setting.INTERVAL_MILLIS, (int) usual.probeInterval().toMillis());
        long timeout = Math.max(1, interval * values.getOrDefault(Setting.TIMEOUT_PERCENT, 50) / 100);
        return new GossipConfig(
                Duration.ofMillis(interval),
                Duration.ofMillis(timeout),
                values.getOrDefault(Setting.INDIRECT_PROBES, usual.indirectProbes()),
                values.getOrDefault(Setting.SUSPICION_MULTIPLIER, usual.suspicionMultiplier()),
                values.getOrDefault(Setting.FANOUT, usual.fanout()),
                values.getOrDefault(Setting.MAX_PIGGYBACK, usual.maxPiggyback()),
                Optional.ofNullable(values.get(Setting.RETENTION_TENTHS))
                        .map(tenths ->
                                tenths < 0 ? Awkward.ENDLESS : Duration.ofMillis(Math.max(1, interval * tenths / 10)))
                        .orElse(usual.deadRetention()));
    }

    boolean isTickFirst() {
        return values.containsKey(Setting.TICK_FIRST);
    }

    long randomStream() {
        return values.getOrDefault(Setting.RANDOM_STREAM, 0);
    }

    /** The peer with that number. */
    Peer peer(int number) {
        boolean awkward = values.containsKey(Setting.NAMES) && number > Move.SELF && number < Move.CROWD;
        return awkward ? Peer.awkward(values.get(Setting.NAMES) + number - 2) : Peer.number(number);
    }
}
