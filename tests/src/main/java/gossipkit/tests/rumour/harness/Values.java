package gossipkit.tests.rumour.harness;

import gossipkit.net.Address;
import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourSettings;
import gossipkit.tests.Contrast;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/** Who talks in the checks, and of what. */
public final class Values {

    /** When each run begins. */
    public static final Instant START = Instant.EPOCH;

    static final Address ANN = peer("ann");

    public static final Address BOB = peer("bob");
    public static final Address CAT = peer("cat");
    public static final Address DAN = peer("dan");
    public static final Address EVE = peer("eve");
    public static final Address FAY = peer("fay");

    /** All of them. */
    public static final List<Address> PEERS = List.of(BOB, CAT, DAN, EVE, FAY);

    public static final Rumour CAKE = rumour("cake", Duration.ofDays(1));
    public static final Rumour SOUP = rumour("soup", Duration.ofDays(1));
    public static final Rumour RAIN = rumour("rain", Duration.ofDays(1));

    /** So that nothing depends on how a member asks. */
    public static final RumourSettings PUSH_ONLY = RumourSettings.defaults().withPullEvery(Integer.MAX_VALUE);

    /** The same, and one Push in a tick is easy to follow. */
    public static final RumourSettings ONE_PUSH = PUSH_ONLY.withFanout(1);

    /** The end of a rumour that lasts. The instructions name no time whose milliseconds overflow a long. */
    public static final Instant FAR_FUTURE = Instant.parse("9999-12-31T00:00:00Z");

    /** The end of a rumour that was over before any run. */
    public static final Instant LONG_AGO = Instant.parse("1900-01-01T00:00:00Z");

    private static final int PORT = 7946;
    private static final int DAYS_TOLD_MAX = 1_000;

    private Values() {}

    private static Address peer(String name) {
        return new Address(name, PORT);
    }

    /** Who has that address. */
    static String nameOf(Address address) {
        return address.host().replace("10.0.0.", "node") + (address.port() == PORT ? "" : ":" + address.port());
    }

    /** A rumour that is over so long after the start of the run. */
    public static Rumour rumour(String id, Duration end) {
        return new Rumour(id, START.plus(end), "news of " + id);
    }

    /** {@code expires at 3000 ms}, with the time of the diagram. */
    static String expiry(Instant end, Instant now) {
        Duration sinceStart = Duration.between(START, end);
        String time = sinceStart.abs().toDays() > DAYS_TOLD_MAX ? end.toString() : millis(sinceStart);
        return (end.isAfter(now) ? "expires at " : "expired at ") + time;
    }

    /** A rumour with a part in which it differs from another one of the same id. */
    static String contrast(Rumour rumour, Rumour other) {
        return Contrast.element(rumour.id())
                + (rumour.expires().equals(other.expires())
                        ? " with the text " + Contrast.element(rumour.text())
                        : " that expires at " + rumour.expires());
    }

    /** So many rumours that last a day. */
    public static List<Rumour> rumours(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> rumour("news" + number, Duration.ofDays(1)))
                .toList();
    }

    /** With a fraction if there is one: a rumour may end between two milliseconds. */
    private static String millis(Duration time) {
        return BigDecimal.valueOf(time.toNanos(), 6).stripTrailingZeros().toPlainString() + " ms";
    }
}
