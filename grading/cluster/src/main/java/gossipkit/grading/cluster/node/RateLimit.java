package gossipkit.grading.cluster.node;

/** Lets so many pass in a second, and some more at once after a quiet time. */
final class RateLimit {

    private static final double NANOS_PER_SECOND = 1e9;

    private final double perSecond;
    private final double burst;
    private double left;
    private long lastNanos;

    /**
     * @param perSecond how many pass in the long run
     * @param burst how many pass at once
     */
    RateLimit(double perSecond, double burst, long nowNanos) {
        this.perSecond = perSecond;
        this.burst = burst;
        left = burst;
        lastNanos = nowNanos;
    }

    /** Whether one more may pass. */
    synchronized boolean allows(long nowNanos) {
        left = Math.min(burst, left + (nowNanos - lastNanos) * perSecond / NANOS_PER_SECOND);
        lastNanos = nowNanos;
        if (left < 1) {
            return false;
        }
        left--;
        return true;
    }
}
