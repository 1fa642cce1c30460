package gossipkit.tests.swim.model;

import gossipkit.swim.MemberId;
import gossipkit.tests.Referee;
import gossipkit.tests.swim.harness.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Part of the SWIM model: checks that ticks ping in passes, with one Ping for each member (rule P1). A turn is the
 * index of a tick's Ping, from 0. The start of a pass is invisible, so every turn at which it may have begun is
 * tracked. A newcomer may be skipped in the pass in which it joins.
 */
final class ProbeOrder {

    private static final int NEVER = -2;

    private static final class Turns {
        private final int joinedBefore;
        private int lastPinged = NEVER;

        Turns(int joinedBefore) {
            this.joinedBefore = joinedBefore;
        }

        /** Whether a pass that began at that turn has to ping this member before it ends. */
        boolean isWaitingSince(int start) {
            return joinedBefore < start && lastPinged < start;
        }
    }

    private final Map<MemberId, Turns> members = new TreeMap<>();
    private final NavigableSet<Integer> possibleStarts = new TreeSet<>(Set.of(0));
    private int turn;

    /** Whether a claim has won since the first Ping. */
    private boolean viewChanged;

    void update(MemberId id, boolean active) {
        viewChanged |= turn > 0;
        if (active) {
            members.putIfAbsent(id, new Turns(turn));
        } else {
            members.remove(id);
        }
    }

    /** Drops the pass starts that would make this a second Ping. Reports a bug if none is left and members wait. */
    void pinged(MemberId id, Referee referee) {
        Turns target = members.getOrDefault(id, new Turns(turn));
        int earliest = possibleStarts.first();
        boolean waiting = members.values().stream().anyMatch(member -> member.isWaitingSince(earliest));
        possibleStarts.headSet(target.lastPinged, true).clear();
        if (possibleStarts.isEmpty() && waiting) {
            List<MemberId> rest = new ArrayList<>(members.keySet());
            rest.removeIf(member -> !members.get(member).isWaitingSince(earliest));
            (viewChanged ? Clause.P1_PASS_SURVIVES_CHANGES : Clause.P1_ONCE_PER_PASS)
                    .note(
                            referee,
                            "a Ping to a member that has had none in this pass: " + Wording.ofAny(rest),
                            "a second Ping to " + id + " in this pass");
        }
        if (possibleStarts.isEmpty() || !waiting) {
            possibleStarts.add(turn);
        }
        target.lastPinged = turn++;
    }
}
