package gossipkit.tests.swim.history;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A step of a SWIM history in which time passes, or a timer fires. */
sealed interface Timing extends Move {

    /** Several ticks, one period apart. If {@code answered}, each Ping gets its Ack at once. */
    record Ticks(int count, boolean answered) implements Timing {

        static Ticks answered(int count) {
            return new Ticks(count, true);
        }

        static Ticks unanswered(int count) {
            return new Ticks(count, false);
        }

        @Override
        public void play(Player player) {
            IntStream.range(0, count).forEach(tick -> player.peers().tick(answered));
        }

        /** Tries a plain wait first, since a failure often needs only the time to pass. */
        @Override
        public List<Move> simpler() {
            List<Move> forms = new ArrayList<>(List.of(new Stall(2 * count)));
            forms.addAll(
                    count == 1
                            ? List.of(unanswered(1))
                            : CountShrinker.fewer(count, fewer -> new Ticks(fewer, answered)));
            return forms;
        }

        @Override
        public List<Move> parts() {
            return count == 1 ? List.of() : CountShrinker.parts(count, index -> new Ticks(1, answered));
        }

        @Override
        public Optional<String> awkward() {
            return CountShrinker.many(count, "ticks");
        }
    }

    /** Answered ticks, until one sends no membership update. */
    record Drain(int ticksMax) implements Timing {

        @Override
        public void play(Player player) {
            player.peers().drain(ticksMax);
        }

        @Override
        public List<Move> simpler() {
            return IntStream.rangeClosed(1, ticksMax)
                    .<Move>mapToObj(Ticks::answered)
                    .toList();
        }
    }

    enum Span {
        PROBE_TIMEOUT,
        ONE_MS,
        ONE_MS_BELOW_TIMEOUT,
        UNTIL_ONE_MS_BEFORE_TICK,
        PERIOD,
        UNTIL_HALF_A_TIMEOUT_BEFORE_TICK
    }

    /** Time passes, at most until the next tick is due. */
    record Wait(Span span) implements Timing {

        @Override
        public void play(Player player) {
            WatchedMember watched = player.watched();
            Duration timeout = watched.member().config().probeTimeout();
            watched.await(
                    switch (span) {
                        case PROBE_TIMEOUT -> timeout;
                        case ONE_MS -> Duration.ofMillis(1);
                        case ONE_MS_BELOW_TIMEOUT -> timeout.minusMillis(1);
                        case UNTIL_ONE_MS_BEFORE_TICK -> watched.untilNextTick().minusMillis(1);
                        case PERIOD -> watched.member().config().probeInterval();
                        case UNTIL_HALF_A_TIMEOUT_BEFORE_TICK ->
                            watched.untilNextTick().minus(timeout.dividedBy(2).truncatedTo(ChronoUnit.MILLIS));
                    });
        }

        @Override
        public List<Move> simpler() {
            return List.of(new Wait(Span.PROBE_TIMEOUT));
        }
    }

    /** Time passes without a tick. */
    record Stall(int halfPeriods) implements Timing {

        @Override
        public void play(Player player) {
            long period = player.watched().member().config().probeInterval().toMillis();
            player.watched().stall(Duration.ofMillis(period * halfPeriods / 2));
        }

        @Override
        public List<Move> simpler() {
            return CountShrinker.fewer(halfPeriods, Stall::new);
        }
    }

    /** How a {@link StaleTimer}'s name is derived from the name of a fired or a running timer. */
    enum TimerName {
        FIRED,
        FIRST_WORD,
        FIRST_WORD_AND_SUFFIX,
        EMPTY,
        PREFIX_AND_RUNNING,
        RUNNING_AND_SUFFIX,
        FIRED_WITH_INSERTION
    }

    /** Fires a timer that the member does not wait for. {@code back} is 0 for the last fired timer, and so on. */
    record StaleTimer(int back, TimerName name) implements Timing {

        @Override
        public void play(Player player) {
            List<String> all = player.watched().firedTimers();
            String fired = all.isEmpty() ? "timer" : all.get(Math.max(0, all.size() - 1 - back));
            // Cuts the name after its first character that is not a letter: "probe:7" becomes "probe:".
            String word = fired.replaceFirst("(?s)(\\P{Alpha}).*", "$1");
            String running = player.watched().member().timers().nextName().orElse(fired);
            player.watched()
                    .fireStale(
                            switch (name) {
                                case FIRED -> fired;
                                case FIRST_WORD -> word;
                                case FIRST_WORD_AND_SUFFIX -> word + "?";
                                case EMPTY -> "";
                                case PREFIX_AND_RUNNING -> "?" + running;
                                case RUNNING_AND_SUFFIX -> running + "?";
                                case FIRED_WITH_INSERTION -> withInsertion(fired);
                            });
        }

        private static String withInsertion(String name) {
            int middle = name.offsetByCodePoints(0, name.codePointCount(0, name.length()) / 2);
            return name.substring(0, middle) + "?" + name.substring(middle);
        }

        @Override
        public List<Move> simpler() {
            return List.of(new StaleTimer(0, TimerName.FIRED));
        }

        @Override
        public Optional<String> awkward() {
            return Optional.of("a timer name that the member has not asked for")
                    .filter(text -> name != TimerName.FIRED);
        }
    }
}
