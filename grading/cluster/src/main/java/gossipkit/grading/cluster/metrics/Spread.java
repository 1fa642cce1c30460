package gossipkit.grading.cluster.metrics;

import java.util.OptionalLong;

/**
 * How fast the last news spread among the members that were up. Where members watch each other, they are the news, and it
 * is new whenever one of them comes or goes.
 */
public final class Spread {

    private static final int ALL = 100;

    /** When so many percent of the members knew it, since its start. */
    private final long[] reachedMillis = new long[ALL + 1];

    private int percent;
    private long sinceMillis;

    void look(long nowMillis, long newsMillis, int informed, int up) {
        if (newsMillis != sinceMillis) {
            sinceMillis = newsMillis;
            percent = 0;
        }
        while (percent < ALL && up > 0 && informed * ALL >= (percent + 1) * up) {
            percent++;
            reachedMillis[percent] = nowMillis - sinceMillis;
        }
    }

    /** How long it took until so many percent of the members knew it; empty if they never did. */
    public OptionalLong millisTo(int share) {
        return share <= percent ? OptionalLong.of(reachedMillis[share]) : OptionalLong.empty();
    }
}
