package gossipkit.tests.simulation;

import gossipkit.sim.TraceEvent;
import gossipkit.sim.TraceEvent.Arrived;
import gossipkit.sim.TraceEvent.Called;
import gossipkit.sim.TraceEvent.Crashed;
import gossipkit.sim.TraceEvent.Lost;
import gossipkit.sim.TraceEvent.Noted;
import gossipkit.sim.TraceEvent.Sent;
import gossipkit.sim.TraceEvent.Told;
import gossipkit.tests.simulation.Picture.Colour;
import gossipkit.tests.simulation.Picture.MemberLook;
import gossipkit.tests.simulation.Picture.Sign;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What each member is at present, where all run from the start: while it runs, what the lab says; else paused or
 * crashed. Members are numbers from 0.
 */
public final class Members {

    /** The last two looks of every such lab. */
    public static final MemberLook PAUSED = new MemberLook("paused", Sign.PAUSED, Colour.RUNNING, true, false);

    /** As {@link #PAUSED}. */
    public static final MemberLook CRASHED = new MemberLook("crashed", Sign.CROSS, Colour.DEAD, false, false);

    private final List<MemberLook> looks;
    private final Board board;
    private final Map<String, Integer> numbers = new HashMap<>();
    private final Pauses pauses = new Pauses();
    /** What each is while it runs. */
    private final int[] running;

    private final int[] shown;
    private int up;
    private int informed;

    /**
     * @param looks of the picture; {@link #PAUSED} and {@link #CRASHED} last
     * @param names in the order of their numbers
     */
    public Members(List<MemberLook> looks, List<String> names, Board board) {
        this.looks = looks;
        this.board = board;
        names.forEach(name -> numbers.put(name, numbers.size()));
        running = new int[names.size()];
        shown = new int[names.size()];
        up = names.size();
    }

    /** The number of the member with that name. */
    public int numberOf(String name) {
        return numbers.get(name);
    }

    /** While it runs, a member is that from now on. */
    public void become(long atMillis, int member, int look) {
        running[member] = look;
        if (shown[member] < looks.size() - 2) {
            show(atMillis, member, look);
        }
    }

    /** All are what they were at the start. */
    public void beginAnew(long atMillis) {
        for (int member = 0; member < running.length; member++) {
            become(atMillis, member, 0);
        }
    }

    /** Follows crashes, restarts and pauses. */
    public void see(TraceEvent event) {
        passTo(event.atMillis());
        switch (event) {
            case Crashed crashed -> {
                int member = numberOf(crashed.member());
                pauses.forget(member);
                show(event.atMillis(), member, looks.size() - 1);
            }
            case Noted noted
            when noted.isRestart() -> {
                int member = numberOf(noted.member().orElseThrow());
                running[member] = 0;
                show(event.atMillis(), member, 0);
            }
            case Noted noted
            when noted.pauseMillis().isPresent() -> {
                int member = numberOf(noted.member().orElseThrow());
                pauses.add(event.atMillis() + noted.pauseMillis().getAsLong(), member);
                show(event.atMillis(), member, looks.size() - 2);
            }
            case Called _, Sent _, Arrived _, Lost _, Told _, Noted _ -> {}
        }
    }

    /** Ends the pauses that are over by then. */
    public void passTo(long atMillis) {
        pauses.passTo(atMillis, (endMillis, member) -> show(endMillis, member, running[member]));
    }

    private void show(long atMillis, int member, int look) {
        if (shown[member] == look) {
            return;
        }
        count(shown[member], -1);
        count(look, 1);
        shown[member] = look;
        board.member(atMillis, member, look);
    }

    private void count(int look, int step) {
        up += looks.get(look).up() ? step : 0;
        informed += looks.get(look).informed() ? step : 0;
    }

    /** How many take part. */
    public int up() {
        return up;
    }

    /** How many know what they should. */
    public int informed() {
        return informed;
    }
}
