package gossipkit.tests.rumour.harness;

import gossipkit.net.Address;
import gossipkit.rumour.Rumour;
import gossipkit.tests.Awkward;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rumours and the peers that generated steps refer to by number. Replay tokens hold the numbers of the tame ones. */
final class Samples {

    /** So many rumours last, at the beginning. The others end soon, but never with a tick: then both would be right. */
    static final int LASTING = 3;

    /** So many rumours have tame names. */
    static final int TAME = 5;

    /** So many rumours are tame or awkward. */
    static final int AWKWARD = TAME + Awkward.NAMES.size() + 1;

    /** So many more rumours, and so many more peers, follow the awkward ones. */
    static final int MANY = Collections.max(Awkward.SIZES);

    /** Equal ends, ends a millisecond from a tick, and ends that overflow an int or a long in some unit. */
    private static final List<Instant> ENDS = List.of(
            Values.FAR_FUTURE,
            Instant.ofEpochMilli(3_500),
            Instant.ofEpochMilli(3_500),
            Instant.ofEpochMilli((1L << 32) + 1_500),
            Instant.ofEpochMilli(2_901),
            Instant.ofEpochSecond(1L << 31),
            Instant.ofEpochMilli(1_999),
            Instant.ofEpochSecond(10_000_000_000L),
            Instant.ofEpochMilli(5_001),
            Instant.ofEpochMilli(1L << 31),
            Values.LONG_AGO);

    static final List<Rumour> RUMOURS = rumours();

    /** Five tame ones, two with equal hash codes, two that read alike, and then others on the host of the first. */
    static final List<Address> PEERS = Stream.of(
                    Values.PEERS.stream(),
                    Stream.of(new Address("Aa", 1), new Address("BB", 1), new Address("h", 11), new Address("h1", 1)),
                    IntStream.rangeClosed(1, MANY).mapToObj(port -> new Address(Values.BOB.host(), port)))
            .flatMap(peers -> peers)
            .toList();

    private Samples() {}

    private static List<Rumour> rumours() {
        List<Rumour> all = new ArrayList<>(List.of(
                Values.CAKE,
                Values.SOUP,
                Values.RAIN,
                Values.rumour("bus", Duration.ofMillis(3_500)),
                Values.rumour("sale", Duration.ofMillis(7_500)),
                new Rumour("", Values.CAKE.expires(), "long ".repeat(Awkward.MANY))));
        for (String id : Awkward.NAMES) {
            all.add(new Rumour(id, ENDS.get(all.size() % ENDS.size()), ""));
        }
        for (int number = 1; number <= MANY; number++) {
            all.add(Values.rumour("news" + number, Duration.ofMillis(number == 1 ? 99_500 : 9_500)));
        }
        return List.copyOf(all);
    }
}
