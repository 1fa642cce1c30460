package gossipkit.grading.core.engine.jqwik;

import net.jqwik.api.statistics.Statistics;

/** Collects statistics outside a class of checks. */
final class Signs {

    private Signs() {}

    static void count(int number) {
        Statistics.collect(Integer.signum(number));
    }
}
