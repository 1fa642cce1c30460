package gossipkit.grading.core.diagram;

import gossipkit.tests.story.Names;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The rows that a reader needs: all of them, if there is room. Otherwise these are left out: idle calls, until there is
 * room; what is not about the member in question; what is quiet, until there is room; all that has been told before;
 * and then what is neither near the beginning nor near the end. The last call always stays.
 */
final class Selection {

    /** So many rows at the end are left out only if they are about others. */
    private static final int LAST_ROWS = 4;

    private final List<Row> rows;
    private final int rowsMax;
    private final List<String> leftOut = new ArrayList<>();
    private final Map<Row, Integer> gaps = new IdentityHashMap<>();
    private final List<String> members;

    /**
     * @param all the rows of a run
     * @param rowsMax for how many there is room
     * @param about the member in question, or none if all are
     */
    Selection(List<Row> all, int rowsMax, Optional<String> about) {
        this.rows = new ArrayList<>(all);
        this.rowsMax = rowsMax;
        if (rows.size() > rowsMax) {
            leaveOut(idleBeforeTheEnd(all), "timer or tick that sent nothing", "timers and ticks that sent nothing");
        }
        boolean fits = rows.size() <= rowsMax;
        if (!fits) {
            about.ifPresent(member -> leaveOut(row -> !row.isAbout(member), "line about others", "lines about others"));
            leaveOut(Row::isQuiet, rowsMax, "quiet Ping or Ack", "quiet Pings and Acks");
        }
        members = chosen(about);
        if (!fits) {
            leaveOut(row -> !row.isSeenBy(members), "line of other members", "lines of other members");
            Set<Object> told = new HashSet<>();
            int enough = rows.size() > rowsMax ? LAST_ROWS : rowsMax;
            leaveOut(row -> !told.add(row.content()), enough, "repetition", "repetitions");
            leaveOutMiddle();
        }
        Set<String> left = new HashSet<>();
        rows.forEach(row -> left.addAll(row.members()));
        members.retainAll(left);
    }

    /** Whether so many lines hold all those rows, if idle calls are left out. */
    static boolean fits(List<Row> all, int rowsMax) {
        return all.stream().filter(idleBeforeTheEnd(all).negate()).count() <= rowsMax;
    }

    /** Each of the timers that fire at the last instant may be the one that should have acted. */
    private static Predicate<Row> idleBeforeTheEnd(List<Row> all) {
        long end = all.stream().filter(Row::lastCall).mapToLong(Row::at).max().orElse(Long.MAX_VALUE);
        return row -> row.isIdle() && row.at() < end;
    }

    /** From the beginning of the run to its end. */
    List<Row> rows() {
        return rows;
    }

    /** The members with columns of their own, from left to right. */
    List<String> members() {
        return members;
    }

    /** What has been left out, by kind. */
    List<String> leftOut() {
        return leftOut;
    }

    /** How many rows have been left out between two that are there, before the row with that number. */
    int gapBefore(int row) {
        return gaps.getOrDefault(rows.get(row), 0);
    }

    /**
     * That in question, then those that play a part of their own, the last first, then those that are told with others.
     */
    private List<String> chosen(Optional<String> about) {
        Set<String> busy = new LinkedHashSet<>(about.stream().toList());
        for (int i = rows.size() - 1; i >= 0; i--) {
            busy.addAll(rows.get(i).protagonists());
        }
        for (int i = rows.size() - 1; i >= 0; i--) {
            busy.addAll(rows.get(i).members());
        }
        busy.retainAll(rows.stream().flatMap(row -> row.members().stream()).toList());
        return new ArrayList<>(busy.stream()
                .limit(DiagramText.MEMBERS_MAX)
                .sorted(Names.BY_NAME)
                .toList());
    }

    private void leaveOut(Predicate<Row> which, String one, String many) {
        int before = rows.size();
        rows.removeIf(row -> which.test(row) && !row.lastCall());
        note(before - rows.size(), one, many);
    }

    /** Only until so many are left. */
    private void leaveOut(Predicate<Row> which, int enough, String one, String many) {
        int before = rows.size();
        for (int i = 0; rows.size() > enough && i < rows.size() - LAST_ROWS; ) {
            if (which.test(rows.get(i)) && !rows.get(i).lastCall()) {
                rows.remove(i);
            } else {
                i++;
            }
        }
        note(before - rows.size(), one, many);
    }

    private void leaveOutMiddle() {
        if (rows.size() <= rowsMax) {
            return;
        }
        int from = rowsMax / 3;
        int to = from + rows.size() - rowsMax + 1;
        for (int call = from; call < to; call++) {
            if (rows.get(call).lastCall()) {
                // Its row and the second gap take the room of two rows of the end.
                cut(call + 1, to + 2);
                cut(from, call);
                return;
            }
        }
        cut(from, to);
    }

    private void cut(int from, int to) {
        gaps.put(rows.get(to), to - from);
        rows.subList(from, to).clear();
    }

    private void note(int count, String one, String many) {
        if (count > 0) {
            leftOut.add(count + " " + (count == 1 ? one : many));
        }
    }
}
