package gossipkit.tests.swim.history;

import gossipkit.swim.GossipConfig;
import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.history.Move.Kind;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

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

    /** Some unusual settings. */
    static List<Move> draw(Draw draw) {
        return Stream.of(
                        sometimes(draw, 3, Setting.INTERVAL_MILLIS, 70, 300, 1_500, 2_750),
                        sometimes(draw, 2, Setting.TIMEOUT_PERCENT, 1, 20, 33, 70, 99),
                        sometimes(draw, 3, Setting.INDIRECT_PROBES, 1, 2, 5, 1_000),
                        sometimes(draw, 1, Setting.SUSPICION_MULTIPLIER, 1, 1, 2, 2, 3, 5, 40, Integer.MAX_VALUE),
                        sometimes(draw, 2, Setting.FANOUT, 1, 2, 2, 4, 6, 1_000),
                        sometimes(draw, 2, Setting.MAX_PIGGYBACK, 1, 1, 1, 2, 3, 1_000),
                        sometimes(draw, 1, Setting.RETENTION_TENTHS, 0, 0, 5, 10, 15, 20, 37, 600, -1),
                        sometimes(draw, 3, Setting.NAMES, draw.below(Awkward.NAMES.size())),
                        sometimes(draw, 3, Setting.TICK_FIRST, 1),
                        sometimes(draw, 1, Setting.RANDOM_STREAM, draw.below(1_000)))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Move> sometimes(Draw draw, int oneIn, Setting setting, int... values) {
        return draw.oneIn(oneIn) ? Optional.of(setting.is(draw.of(values))) : Optional.empty();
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
