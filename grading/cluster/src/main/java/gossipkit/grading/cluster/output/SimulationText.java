package gossipkit.grading.cluster.output;

import gossipkit.grading.cluster.metrics.Detection;
import gossipkit.grading.cluster.metrics.Detection.Stage;
import gossipkit.grading.cluster.metrics.Round;
import gossipkit.grading.cluster.simulation.ClusterRun;
import gossipkit.grading.cluster.simulation.Key;
import gossipkit.grading.cluster.simulation.Scenario;
import gossipkit.grading.cluster.simulation.ScenarioKey;
import gossipkit.grading.report.text.Columns;
import gossipkit.grading.report.text.Paint;
import gossipkit.sim.SimulationSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A run as text: a line a round, then what it came to. */
public final class SimulationText {

    private static final double MILLIS_PER_SECOND = 1_000;
    private static final int PERCENT = 100;
    private static final int CRASHES_SHOWN = 10;

    private final ClusterRun run;
    private final Paint paint;
    private final StringBuilder text = new StringBuilder();

    private SimulationText(ClusterRun run, Paint paint) {
        this.run = run;
        this.paint = paint;
    }

    /** All of it. */
    public static String of(ClusterRun run, Paint paint) {
        SimulationText text = new SimulationText(run, paint);
        text.line(paint.strong(title(run)));
        text.line(settings(run));
        SiteText.lines(run.scenario()).forEach(text::line);
        text.line("");
        if (!run.counts().rounds().isEmpty()) {
            text.rounds();
            text.crashes();
            text.statistics();
            text.outcome();
        }
        return text.text.toString();
    }

    /** What it is a run of, how large and how long, with which seed, and with which other settings than the defaults. */
    public static String title(ClusterRun run) {
        Scenario scenario = run.scenario();
        String length = seconds(scenario.length().toMillis());
        return run.subject() + ": " + size(scenario) + ", "
                + (run.failure().isPresent() ? seconds(run.endMillis()) + " of " : "") + length
                + ", seed " + scenario.settings().seed()
                + changes(scenario).map(", "::concat).collect(Collectors.joining());
    }

    /** {@code 12 members}. */
    public static String size(Scenario scenario) {
        int members = scenario.settings().members();
        return String.format(Locale.ROOT, "%,d member%s", members, members == 1 ? "" : "s");
    }

    /** Such as {@code loss 10%}. A title states the size, the length and the seed anyway. */
    public static Stream<String> changes(Scenario scenario) {
        List<Key> stated = List.of(ScenarioKey.NODES, ScenarioKey.FOR, ScenarioKey.SEED);
        return scenario.changes().stream()
                .filter(said -> !stated.contains(said.key()))
                .map(said -> said.key().word() + " " + said.value().strip())
                .distinct();
    }

    /** The settings and the outcome of the run, a line each, as a page shows them. */
    public static List<String> notes(ClusterRun run) {
        List<String> notes = new ArrayList<>(List.of(settings(run)));
        notes.addAll(SiteText.lines(run.scenario()));
        notes.addAll(run.counts().outcome());
        return notes;
    }

    private static String settings(ClusterRun run) {
        SimulationSettings settings = run.scenario().settings();
        return String.format(
                Locale.ROOT,
                "latency %d to %d ms, loss %s, duplicates %s, %s, a round of %s",
                settings.latencyMin().toMillis(),
                settings.latencyMax().toMillis(),
                percent(settings.loss()),
                percent(settings.duplication()),
                run.scenario().lab().text(run.scenario().config()),
                seconds(run.scenario().round().toMillis()));
    }

    private void rounds() {
        boolean watching = run.counts().swim().isPresent();
        String informed = watching ? "agree" : " know";
        String news = watching ? "what happened; suspected or believed dead at the end" : "what happened";
        boolean withNews =
                run.counts().rounds().stream().anyMatch(round -> !news(round).isEmpty());
        line(paint.weak(" round     time     up  " + informed + "  messages    lost" + (withNews ? "  " + news : "")));
        for (Round round : run.counts().rounds()) {
            line(String.format(
                            Locale.ROOT,
                            " %5d  %7s  %5d  %5s  %8d  %6d  %s",
                            round.number(),
                            seconds(round.endMillis()),
                            round.up(),
                            round.informed() == round.up() ? "all" : Integer.toString(round.informed()),
                            round.sent(),
                            round.lost(),
                            news(round))
                    .stripTrailing());
        }
        line("");
    }

    private static String news(Round round) {
        List<String> news = new ArrayList<>();
        round.happened().forEach(happening -> news.add(happening.text()));
        news.addAll(DoubtsText.of(round.doubts()));
        return String.join("; ", news);
    }

    /** The first crashes, and how long each stayed unnoticed. */
    private void crashes() {
        List<Detection> crashes = run.counts().detections();
        if (crashes.isEmpty()) {
            return;
        }
        String columns = " %-9s  %7s  %15s  %19s  %17s";
        line(paint.weak(columns.formatted(
                "member", "crashed", Stage.SUSPECTED.title(), Stage.DECLARED.title(), Stage.KNOWN.title())));
        for (Detection crash : crashes.subList(0, Math.min(CRASHES_SHOWN, crashes.size()))) {
            line(columns.formatted(
                    crash.member(),
                    seconds(crash.crashedAt()),
                    after(crash, Stage.SUSPECTED),
                    after(crash, Stage.DECLARED),
                    after(crash, Stage.KNOWN)));
        }
        if (crashes.size() > CRASHES_SHOWN) {
            line(" and " + (crashes.size() - CRASHES_SHOWN) + " more (see --json)");
        }
        line("");
    }

    /** The time from a crash to a stage of its detection, or why there is none. */
    public static String after(Detection crash, Stage stage) {
        OptionalLong when = stage.of(crash);
        if (when.isPresent()) {
            return "+" + seconds(when.getAsLong() - crash.crashedAt());
        }
        if (crash.skips(stage)) {
            return Statistic.SKIPPED;
        }
        return crash.restartedAt().isPresent() ? Statistic.RESTARTED : Statistic.NOT_YET;
    }

    private void statistics() {
        List<List<String>> rows = new ArrayList<>();
        List<Statistic> statistics = Statistics.of(run);
        boolean withTheory = statistics.stream().anyMatch(one -> one.expected().isPresent());
        rows.add(List.of("", "run", withTheory ? "theory" : ""));
        statistics.forEach(one -> rows.add(List.of(one.title(), one.measuredText(), one.expectedText())));
        List<String> lines = new Columns(Set.of(1)).text(rows).lines().toList();
        line(paint.weak(" " + lines.get(0)));
        lines.subList(1, lines.size()).forEach(one -> line(" " + one));
    }

    private void outcome() {
        if (!run.counts().outcome().isEmpty()) {
            line("");
            run.counts().outcome().forEach(sentence -> line(" " + sentence));
        }
    }

    private void line(String line) {
        text.append(line).append('\n');
    }

    public static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.1f s", millis / MILLIS_PER_SECOND);
    }

    static String percent(double share) {
        String number = String.format(Locale.ROOT, "%.2f", share * PERCENT);
        return number.replaceFirst("\\.?0+$", "") + " %";
    }
}
