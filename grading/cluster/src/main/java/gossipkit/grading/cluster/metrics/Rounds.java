package gossipkit.grading.cluster.metrics;

import gossipkit.grading.cluster.metrics.Round.Doubt;
import gossipkit.tests.simulation.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Closes a round whenever one is over. */
final class Rounds {

    private final long periodMillis;
    private final Watcher<?> census;
    private final Supplier<List<Doubt>> doubts;
    private final List<Round> done = new ArrayList<>();
    private List<Happening> happened = new ArrayList<>();
    private long sent;
    private long lost;
    private long bytesBetweenSites;

    /** @param doubts asked at the end of each round for whom not all believe alive */
    Rounds(long periodMillis, Watcher<?> census, Supplier<List<Doubt>> doubts) {
        this.periodMillis = periodMillis;
        this.census = census;
        this.doubts = doubts;
    }

    /** Closes the rounds that were over before that instant. */
    void until(long nowMillis) {
        while (nowMillis > (done.size() + 1) * periodMillis) {
            close((done.size() + 1) * periodMillis);
        }
    }

    /** Closes the last one, however short it was. */
    List<Round> end(long endMillis) {
        until(endMillis);
        if (endMillis > done.size() * periodMillis) {
            close(endMillis);
        }
        return List.copyOf(done);
    }

    void send(long bytesToOtherSite) {
        sent++;
        bytesBetweenSites += bytesToOtherSite;
    }

    void lose() {
        lost++;
    }

    void happen(Happening what) {
        Happening.add(happened, what);
    }

    private void close(long endMillis) {
        int number = done.size() + 1;
        done.add(new Round(
                number,
                endMillis,
                census.up(),
                census.informed(),
                sent,
                lost,
                bytesBetweenSites,
                List.copyOf(happened),
                doubts.get()));
        happened = new ArrayList<>();
        sent = 0;
        lost = 0;
        bytesBetweenSites = 0;
    }
}
