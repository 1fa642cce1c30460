package gossipkit.sim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The order of events in one run. Wherever several events could come next, a list of choices decides; after the end of
 * the list, the default choice is 0. The schedule also records how many options there were. {@link ScheduleSearch} uses
 * that to derive other schedules. Use each schedule for one run only.
 */
public final class Schedule {

    private final int[] planned;
    private int lossesLeft;
    private final List<Integer> options = new ArrayList<>();
    private long events;

    Schedule(int lossesMax, int... planned) {
        this.lossesLeft = lossesMax;
        this.planned = planned;
    }

    /** One of so many options. Where there is only one, nothing is decided. */
    int choose(int count) {
        events++;
        if (count == 1) {
            return 0;
        }
        int point = options.size();
        options.add(count);
        // Fewer options than last time: the protocol is not deterministic.
        return point < planned.length && planned[point] < count ? planned[point] : 0;
    }

    boolean mayLose() {
        return lossesLeft > 0;
    }

    void countLoss() {
        lossesLeft--;
    }

    /** The first point after all that is planned. */
    int pointsPlanned() {
        return planned.length;
    }

    /** At how many points of the run there was something to decide. */
    int points() {
        return options.size();
    }

    /** How many options there were at that point. */
    int options(int point) {
        return options.get(point);
    }

    /** The choices of this one up to that point, and then another one than the default. */
    int[] deviatingAt(int point, int choice) {
        int[] deviating = Arrays.copyOf(planned, point + 1);
        deviating[point] = choice;
        return deviating;
    }

    /** How many events have happened by it. */
    long events() {
        return events;
    }
}
