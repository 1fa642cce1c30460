package gossipkit.grading.cluster.experiment;

import gossipkit.grading.cluster.metrics.FalseAlarms.Raised;
import gossipkit.grading.cluster.metrics.Round;
import gossipkit.grading.cluster.simulation.ClusterRun;
import gossipkit.swim.MemberState;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * One figure over time, for all runs of a comparison. Each candidate has a panel of its own, so no colour is needed, and
 * all panels have the same axes.
 *
 * @param top the value at the top of the y axis
 * @param seconds the time at the end of the x axis
 */
public record Chart(String title, double top, double seconds, List<Panel> panels) {

    // The plot within a panel's picture, in the units of its view box.
    public static final int LEFT = 44;
    public static final int RIGHT = 310;
    public static final int TOP = 8;
    public static final int BOTTOM = 118;

    private static final int POINTS_MAX = 200;
    private static final double MILLIS_PER_SECOND = 1_000;
    private static final int PERCENT = 100;

    /** The lines of a candidate, each as the points of an SVG polyline. */
    public record Panel(String label, List<String> seeds, String median) {}

    /** A number on an axis, and its coordinate. */
    public record Tick(String at, String text) {}

    private record Point(double seconds, double value) {}

    /** The charts for the lab of that comparison. */
    static List<Chart> all(ComparisonTable table) {
        ClusterRun first = table.candidates().getFirst().runs().getFirst();
        boolean isSwim = first.counts().swim().isPresent();
        List<Chart> charts = new ArrayList<>();
        if (isSwim) {
            charts.add(of("False deaths so far", table, (run, round) -> raised(run, round, Raised::isNewDeath)));
            charts.add(of(
                    "False suspicions raised so far",
                    table,
                    (run, round) -> raised(run, round, alarm -> alarm.state() == MemberState.SUSPECT)));
        }
        charts.add(of(
                isSwim ? "Members with a correct view, in %" : "Members that know it, in %",
                table,
                (_, round) -> PERCENT * perMember(round.informed(), round)));
        for (String curve : first.curves().keySet()) {
            charts.add(of(
                    Character.toUpperCase(curve.charAt(0)) + curve.substring(1),
                    table,
                    (run, round) -> run.curves().get(curve).get(round.number() - 1)));
        }
        charts.add(
                of("Messages for each running member in a round", table, (_, round) -> perMember(round.sent(), round)));
        return charts;
    }

    private static double perMember(long count, Round round) {
        return round.up() == 0 ? 0 : (double) count / round.up();
    }

    private static double raised(ClusterRun run, Round round, Predicate<Raised> counts) {
        return run.counts().swim().orElseThrow().falseAlarms().raised().stream()
                .filter(alarm -> counts.test(alarm) && alarm.atMillis() <= round.endMillis())
                .count();
    }

    private static Chart of(String title, ComparisonTable table, ToDoubleBiFunction<ClusterRun, Round> figure) {
        List<List<List<Point>>> lines = table.candidates().stream()
                .map(candidate -> candidate.runs().stream()
                        .map(run -> pointsOf(run, figure))
                        .toList())
                .toList();
        List<Point> all =
                lines.stream().flatMap(List::stream).flatMap(List::stream).toList();
        Chart axes = new Chart(
                title,
                roundedUp(all.stream().mapToDouble(Point::value).max().orElseThrow()),
                all.stream().mapToDouble(Point::seconds).max().orElseThrow(),
                List.of());
        List<Panel> panels = IntStream.range(0, lines.size())
                .mapToObj(index -> axes.panel(table.labelOf(table.candidates().get(index)), lines.get(index)))
                .toList();
        return new Chart(title, axes.top, axes.seconds, panels);
    }

    /** A point for each round. A long run has one for every so many rounds, counted from its last. */
    private static List<Point> pointsOf(ClusterRun run, ToDoubleBiFunction<ClusterRun, Round> figure) {
        List<Round> rounds = run.counts().rounds();
        int step = Math.ceilDiv(rounds.size(), POINTS_MAX);
        return rounds.stream()
                .filter(round -> (rounds.size() - round.number()) % step == 0)
                .map(round -> new Point(round.endMillis() / MILLIS_PER_SECOND, figure.applyAsDouble(run, round)))
                .toList();
    }

    /** The next number whose half is round too. */
    private static double roundedUp(double most) {
        double power = StrictMath.pow(10, Math.floor(StrictMath.log10(Math.max(2, most))));
        return DoubleStream.of(1, 2, 4, 6, 8, 10)
                .map(times -> times * power)
                .filter(top -> top >= Math.max(2, most))
                .findFirst()
                .orElseThrow();
    }

    private Panel panel(String label, List<List<Point>> seeds) {
        List<Point> median = IntStream.range(0, seeds.getFirst().size())
                .mapToObj(index -> new Point(
                        seeds.getFirst().get(index).seconds(),
                        Distribution.of(seeds.stream()
                                        .mapToDouble(line -> line.get(index).value()))
                                .median()
                                .orElseThrow()))
                .toList();
        return new Panel(label, seeds.stream().map(this::polyline).toList(), polyline(median));
    }

    private String polyline(List<Point> points) {
        return points.stream()
                .map(point -> x(point.seconds()) + "," + y(point.value()))
                .collect(Collectors.joining(" "));
    }

    public List<Tick> xTicks() {
        return ticks(seconds).mapToObj(time -> new Tick(x(time), number(time))).toList();
    }

    public List<Tick> yTicks() {
        return ticks(top).mapToObj(value -> new Tick(y(value), number(value))).toList();
    }

    private static DoubleStream ticks(double end) {
        return DoubleStream.of(0, end / 2, end);
    }

    private String x(double time) {
        return String.format(Locale.ROOT, "%.1f", LEFT + (RIGHT - LEFT) * time / seconds);
    }

    private String y(double value) {
        return String.format(Locale.ROOT, "%.1f", BOTTOM - (BOTTOM - TOP) * value / top);
    }

    private static String number(double value) {
        return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    }
}
