package gossipkit.grading.core.diagram;

import gossipkit.tests.story.Names;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rows of a run that a reader needs: all of them, if there is room. The last call and the mark always stay. */
final class Selection {

    /** So many rows at the end are left out only if they are about others. */
    private static final int LAST_ROWS = 4;

    /** Enough for a probe through relays, from its Ping to the suspicion. */
    private static final int CONTEXT_ROWS = 14;

    /** A step may have hundreds of calls. So many of them stay. */
    private static final int MARKED_ROWS = 4;

    /** Nothing else tells that an entry is gone, so the latest rows that do stay. */
    private static final int FORGETTING_ROWS = 2;

    private final List<Row> rows;
    private final int rowsMax;
    private final Set<Row> turningPoints = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Row> decisive = Collections.newSetFromMap(new IdentityHashMap<>());
    private final List<String> leftOut = new ArrayList<>();
    private final Map<Row, Integer> gaps = new IdentityHashMap<>();
    private final List<String> members = new ArrayList<>();

    private Selection(List<Row> all, int rowsMax, List<Row> turningPoints) {
        this.rows = new ArrayList<>(all);
        this.rowsMax = rowsMax;
        this.turningPoints.addAll(turningPoints);
        all.stream().filter(Row::lastCall).forEach(decisive::add);
        all.reversed().stream().filter(Row::isMarked).limit(MARKED_ROWS).forEach(decisive::add);
        all.reversed().stream().filter(Row::forgets).limit(FORGETTING_ROWS).forEach(decisive::add);
        this.turningPoints.addAll(decisive);
        if (rows.size() > rowsMax) {
            leaveOut(idleBeforeTheEnd(all), "timer or tick that sent nothing", "timers and ticks that sent nothing");
        }
    }

    /**
     * For a run that fails in its last call. If there is no room, these are left out: idle calls; what is not about the
     * member in question; what is quiet, until there is room; all that has been told before; and then what is neither
     * near the beginning nor near the end.
     *
     * @param about the member in question, or none if all are
     */
    static Selection ofEnd(List<Row> all, int rowsMax, Optional<String> about) {
        Selection selection = new Selection(all, rowsMax, List.of());
        if (selection.rows.size() > rowsMax) {
            selection.leaveOutOthers(about);
            selection.leaveOut(Row::isQuiet, rowsMax, "quiet Ping or Ack", "quiet Pings and Acks");
            selection.limitToColumns(about);
            selection.leaveOutRepetitions();
            selection.leaveOutMiddle();
        }
        return selection.withColumns(about);
    }

    /** For a run that breaks a guarantee: its {@link TurningPoints}, and the rows around the latest of them. */
    static Selection ofTurningPoints(List<Row> all, int rowsMax, Optional<String> about) {
        Selection selection = new Selection(all, rowsMax, TurningPoints.of(all, about));
        if (selection.rows.size() > rowsMax) {
            selection.leaveOutOthers(about);
            selection.limitToColumns(about);
            selection.leaveOutDistant();
        }
        return selection.withColumns(about);
    }

    private void leaveOutOthers(Optional<String> about) {
        about.ifPresent(member -> leaveOut(row -> !row.isAbout(member), "line about others", "lines about others"));
    }

    private void limitToColumns(Optional<String> about) {
        members.addAll(chosen(about));
        leaveOut(row -> !row.isSeenBy(members), "line of other members", "lines of other members");
    }

    private void leaveOutRepetitions() {
        Set<Object> told = new HashSet<>();
        int enough = rows.size() > rowsMax ? LAST_ROWS : rowsMax;
        leaveOut(row -> !told.add(row.content()), enough, "repetition", "repetitions");
    }

    private Selection withColumns(Optional<String> about) {
        if (members.isEmpty()) {
            members.addAll(chosen(about));
        }
        members.retainAll(rows.stream().flatMap(row -> row.members().stream()).toList());
        return this;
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
        return busy.stream()
                .limit(DiagramText.MEMBERS_MAX)
                .sorted(Names.BY_NAME)
                .toList();
    }

    private void leaveOut(Predicate<Row> which, String one, String many) {
        int before = rows.size();
        rows.removeIf(row -> which.test(row) && !turningPoints.contains(row));
        note(before - rows.size(), one, many);
    }

    /** Only until so many are left. */
    private void leaveOut(Predicate<Row> which, int enough, String one, String many) {
        int before = rows.size();
        for (int i = 0; rows.size() > enough && i < rows.size() - LAST_ROWS; ) {
            if (which.test(rows.get(i)) && !decisive.contains(rows.get(i))) {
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
        // A row that stays and its gap take the room of two rows of the end.
        to += 2
                * (int) rows.subList(from, to).stream()
                        .filter(decisive::contains)
                        .count();
        for (int row = to - 1; row >= from; row--) {
            if (decisive.contains(rows.get(row))) {
                cut(row + 1, to);
                to = row;
            }
        }
        cut(from, to);
    }

    private void leaveOutDistant() {
        if (rows.size() <= rowsMax) {
            return;
        }
        List<Integer> latestFirst = IntStream.iterate(rows.size() - 1, index -> index >= 0, index -> index - 1)
                .filter(index -> turningPoints.contains(rows.get(index)))
                .boxed()
                .toList();
        List<Integer> keptLatestFirst = Stream.of(
                        latestFirst.stream().filter(index -> decisive.contains(rows.get(index))),
                        latestFirst.stream(),
                        latestFirst.stream().flatMap(this::context))
                .flatMap(indexes -> indexes)
                .distinct()
                .limit(rowsMax)
                .sorted(Comparator.reverseOrder())
                .toList();
        for (int i = 0; i < keptLatestFirst.size(); i++) {
            int from = i + 1 < keptLatestFirst.size() ? keptLatestFirst.get(i + 1) + 1 : 0;
            cut(from, keptLatestFirst.get(i));
        }
    }

    /** The rows that follow from a fault, or that lead to any other turning point. The nearest comes first. */
    private Stream<Integer> context(int point) {
        int step = rows.get(point).done() && !rows.get(point).lastCall() ? 1 : -1;
        return Stream.iterate(point + step, index -> index >= 0 && index < rows.size(), index -> index + step)
                .limit(CONTEXT_ROWS);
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
