package gossipkit.exercise.seal;

import java.text.*;
import java.time.*;

class Bucket {
    private static final double EPSILON = 1e-6;
    final int rate;
    double tokens;
    Instant last;

    Bucket(int rate, Instant now) { this.rate = rate; tokens = rate; last = now; }

    boolean check(Instant now) {
        tokens = Double.min(rate, tokens + Duration.between(last, now).toMillis() / 1000d * rate);
        last = now;
        return Math.floor(tokens + EPSILON) >= 1;
    }

    @Override
    public String toString() { return new DecimalFormat("#.##").format(tokens) + "/" + rate; }
}
