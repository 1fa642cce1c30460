package gossipkit.tests.swim.history;

import gossipkit.swim.GossipConfig;
import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.history.Setting.Name;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects the {@link Setting}s of a SWIM history into the member's configuration and the names of its peers. */
final class HistorySetup {

    /** Too long for an int of milliseconds, but an Instant or a long of nanoseconds can take it. */
    private static final Duration LONG_RETENTION = Duration.ofDays(365);

    private static final List<Peer> LINE_BREAKS = Peer.withLineBreaks();

    private final Map<Name, Integer> values = new EnumMap<>(Name.class);

    HistorySetup(List<Move> history) {
        for (Move move : history) {
            if (move instanceof Setting setting) {
                values.put(setting.name(), setting.value());
            }
        }
    }

    /** Draws a few settings. Each is set in one history of so many (the first number), to a value after its name. */
    static List<Move> draw(Draw draw) {
        return Stream.of(
                        sometimes(draw, 3, Name.INTERVAL_MILLIS, 70, 300, 1_500, 2_750),
                        sometimes(draw, 2, Name.TIMEOUT_PERCENT, 1, 20, 33, 70, 99),
                        sometimes(draw, 3, Name.INDIRECT_PROBES, 1, 2, 5, 1_000),
                        sometimes(draw, 1, Name.SUSPICION_MULTIPLIER, 1, 1, 2, 2, 3, 5, 40, Integer.MAX_VALUE),
                        sometimes(draw, 2, Name.FANOUT, 1, 2, 2, 4, 6, 1_000),
                        sometimes(draw, 2, Name.MAX_PIGGYBACK, 1, 1, 1, 2, 3, 1_000),
                        sometimes(draw, 1, Name.RETENTION_TENTHS, 0, 0, 5, 10, 15, 20, 37, 600, -1),
                        sometimes(draw, 3, Name.NAMES, draw.below(Awkward.NAMES.size())),
                        sometimes(draw, 3, Name.TICK_FIRST, 1),
                        sometimes(draw, 1, Name.RANDOM_STREAM, draw.below(1_000)))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Move> sometimes(Draw draw, int oneIn, Name setting, int... values) {
        return draw.oneIn(oneIn) ? Optional.of(setting.is(draw.of(values))) : Optional.empty();
    }

    GossipConfig config() {
        GossipConfig usual = GossipConfig.defaults();
        long interval = values.getOrDefault(
                Name.INTERVAL_MILLIS, (int) usual.probeInterval().toMillis());
        long timeout = Math.max(1, interval * values.getOrDefault(Name.TIMEOUT_PERCENT, 50) / 100);
        return new GossipConfig(
                Duration.ofMillis(interval),
                Duration.ofMillis(timeout),
                values.getOrDefault(Name.INDIRECT_PROBES, usual.indirectProbes()),
                values.getOrDefault(Name.SUSPICION_MULTIPLIER, usual.suspicionMultiplier()),
                values.getOrDefault(Name.FANOUT, usual.fanout()),
                values.getOrDefault(Name.MAX_PIGGYBACK, usual.maxPiggyback()),
                Optional.ofNullable(values.get(Name.RETENTION_TENTHS))
                        .map(tenths ->
                                tenths < 0 ? LONG_RETENTION : Duration.ofMillis(Math.max(1, interval * tenths / 10)))
                        .orElse(usual.deadRetention()));
    }

    boolean isTickFirst() {
        return values.containsKey(Name.TICK_FIRST);
    }

    long randomStream() {
        return values.getOrDefault(Name.RANDOM_STREAM, 0);
    }

    Peer peer(int number) {
        if (values.containsKey(Name.LINE_BREAKS) && number > Move.SELF && number - 2 < LINE_BREAKS.size()) {
            return LINE_BREAKS.get(number - 2);
        }
        boolean awkward = values.containsKey(Name.NAMES) && number > Move.SELF && number < Move.CROWD;
        return awkward ? Peer.awkward(values.get(Name.NAMES) + number - 2) : Peer.number(number);
    }
}
