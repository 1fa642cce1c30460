package gossipkit.tests.seal.harness;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * How many tokens a bucket may hold by rule L1. Once time has passed, a right one may be a token away from the exact
 * number: tokens come in fractions, or whole on an even beat.
 */
final class ExpectedBucket {

    private static final long SECOND_MILLIS = 1_000;

    private final int rate;
    private final List<Long> takenAtMillis = new ArrayList<>();

    ExpectedBucket(int rate) {
        this.rate = rate;
    }

    void take(long nowMillis) {
        takenAtMillis.add(nowMillis);
    }

    /** {@code 2.5 of 10}. */
    String text(long nowMillis) {
        return String.format(Locale.ROOT, "%.1f of %d", Math.max(0, Math.floor(tokens(nowMillis, 0) * 10) / 10), rate);
    }

    boolean surelyHasToken(long nowMillis) {
        return tokens(nowMillis, -1) >= 1;
    }

    boolean surelyHasNone(long nowMillis) {
        return tokens(nowMillis, 1) < 1;
    }

    /**
     * At each instant it held {@code rate} tokens at most, and since then some came and some were taken. The least of
     * these bounds counts.
     *
     * @param error what is added where time has passed
     */
    private double tokens(long nowMillis, int error) {
        double least = rate;
        for (int first = 0; first < takenAtMillis.size(); first++) {
            long passed = nowMillis - takenAtMillis.get(first);
            double came = passed == 0 ? 0 : Math.max(0, (double) rate * passed / SECOND_MILLIS + error);
            least = Math.min(least, rate - (takenAtMillis.size() - first) + came);
        }
        return least;
    }
}
