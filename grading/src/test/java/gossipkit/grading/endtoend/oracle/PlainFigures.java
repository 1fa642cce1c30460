package gossipkit.grading.endtoend.oracle;

import gossipkit.sim.TraceEvent;
import gossipkit.swim.MemberState;
import gossipkit.tests.swim.harness.Change;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.DoubleStream;

/** The figures of a SWIM run with crashes but no restarts, found by searching its whole trace for each. */
final class PlainFigures {

    private static final double NEVER = Double.POSITIVE_INFINITY;

    /** @param place its position in the trace */
    private record Report(int place, long at, String who, String about, MemberState state, boolean byItself) {}

    private final List<String> members;
    private final List<TraceEvent> trace;
    private final List<Report> reports = new ArrayList<>();
    private final Map<String, Integer> crashPlaces = new HashMap<>();

    PlainFigures(List<String> members, List<TraceEvent> trace) {
        this.members = members;
        this.trace = trace;
        boolean inMessage = false;
        for (int place = 0; place < trace.size(); place++) {
            TraceEvent event = trace.get(place);
            inMessage = event instanceof TraceEvent.Arrived || inMessage && !(event instanceof TraceEvent.Called);
            if (event instanceof TraceEvent.Crashed crash) {
                crashPlaces.put(crash.member(), place);
            }
            Optional<Change> change = Change.of(event);
            if (change.isPresent()) {
                String who = change.get().member().value();
                reports.add(new Report(
                        place,
                        event.atMillis(),
                        who,
                        change.get().about().value(),
                        change.get().after(),
                        !inMessage));
            }
        }
    }

    long falseAlarms(MemberState state) {
        return reports.stream()
                .filter(report -> report.byItself() && report.state() == state && runs(report.about(), report.place()))
                .count();
    }

    /** The false declarations at which no other running member held the victim dead. */
    long falseDeaths() {
        return reports.stream()
                .filter(report ->
                        report.byItself() && report.state() == MemberState.DEAD && runs(report.about(), report.place()))
                .filter(report -> runningAt(report.place()).stream()
                        .filter(other -> !other.equals(report.who()))
                        .noneMatch(other ->
                                belief(other, report.about(), report.place()).equals(Optional.of(MemberState.DEAD))))
                .count();
    }

    double messagesEach() {
        return (double) trace.stream().filter(TraceEvent.Sent.class::isInstance).count() / members.size();
    }

    double percentInformed() {
        List<String> running = runningAt(trace.size());
        long informed = running.stream()
                .filter(who -> members.stream()
                        .allMatch(about -> about.equals(who)
                                || (running.contains(about)
                                        ? belief(who, about, trace.size()).isPresent()
                                        : !isTakenForRunning(who, about, trace.size()))))
                .count();
        return 100.0 * informed / running.size();
    }

    /** The median crash's seconds until a belief began that lasted, or until all knew. NaN if all skip that state. */
    double secondsTo(Optional<MemberState> state) {
        double[] delays = crashPlaces.keySet().stream()
                .mapToDouble(
                        member -> state.map(one -> firstLasting(member, one)).orElseGet(() -> knownAt(member))
                                - crashedAt(member))
                .filter(delay -> !Double.isNaN(delay))
                .sorted()
                .toArray();
        return delays.length == 0 ? Double.NaN : delays[(delays.length - 1) / 2] / 1_000;
    }

    private double firstLasting(String member, MemberState state) {
        int end = placeWhereAllKnow(member).orElse(trace.size());
        double first = runningAt(end).stream()
                .flatMapToDouble(who -> lastingSince(who, member, state, end))
                .map(since -> Math.max(since, crashedAt(member)))
                .min()
                .orElse(NEVER);
        double next = state == MemberState.SUSPECT ? firstLasting(member, MemberState.DEAD) : knownAt(member);
        return Double.isNaN(next) && first == NEVER || next < first ? Double.NaN : first;
    }

    /** Goes back from the end through the states that can follow this one. */
    private DoubleStream lastingSince(String who, String about, MemberState state, int end) {
        Set<MemberState> later = new HashSet<>(List.of(state, MemberState.DEAD));
        int crash = crashPlaces.get(about);
        List<Report> own = reportsOf(who, about, end);
        int lastBeforeCrash = reportsOf(who, about, crash).size() - 1;
        return own.subList(Math.max(0, lastBeforeCrash), own.size()).reversed().stream()
                .takeWhile(report -> later.contains(report.state()))
                .filter(report -> report.state() == state)
                .mapToDouble(Report::at);
    }

    private double knownAt(String member) {
        return placeWhereAllKnow(member)
                .map(place -> (double) trace.get(place).atMillis())
                .orElse(NEVER);
    }

    private Optional<Integer> placeWhereAllKnow(String member) {
        List<Integer> places = new ArrayList<>(crashPlaces.values());
        reports.stream().filter(report -> report.about().equals(member)).forEach(report -> places.add(report.place()));
        return places.stream()
                .sorted()
                .filter(place -> place >= crashPlaces.get(member))
                .filter(place -> runningAt(place).stream().noneMatch(who -> isTakenForRunning(who, member, place)))
                .findFirst();
    }

    private long crashedAt(String member) {
        return trace.get(crashPlaces.get(member)).atMillis();
    }

    private boolean isTakenForRunning(String who, String about, int place) {
        return belief(who, about, place)
                .filter(state -> state == MemberState.ALIVE || state == MemberState.SUSPECT)
                .isPresent();
    }

    private Optional<MemberState> belief(String who, String about, int place) {
        return reportsOf(who, about, place).reversed().stream().findFirst().map(Report::state);
    }

    private List<Report> reportsOf(String who, String about, int until) {
        return reports.stream()
                .filter(report -> report.place() <= until
                        && report.who().equals(who)
                        && report.about().equals(about))
                .toList();
    }

    private List<String> runningAt(int place) {
        return members.stream().filter(member -> runs(member, place)).toList();
    }

    private boolean runs(String member, int place) {
        return place < crashPlaces.getOrDefault(member, Integer.MAX_VALUE);
    }
}
