package gossipkit.grading.cluster.output;

import gossipkit.grading.cluster.metrics.Detection;
import gossipkit.grading.cluster.metrics.Round;
import gossipkit.grading.cluster.simulation.ClusterRun;
import gossipkit.grading.report.text.Columns;
import gossipkit.grading.report.text.Paint;
import gossipkit.sim.SimulationSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;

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

    /** What it is a run of, how large and how long, and with which seed. */
    public static String title(ClusterRun run) {
        SimulationSettings settings = run.scenario().settings();
        return String.format(
                Locale.ROOT,
                "%s: %,d member%s, %s, seed %d",
                run.subject(),
                settings.members(),
                settings.members() == 1 ? "" : "s",
                seconds(run.scenario().length().toMillis()),
                settings.seed());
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
        line(paint.weak(" crash            at   suspected   declared dead   known to all"));
        for (Detection crash : crashes.subList(0, Math.min(CRASHES_SHOWN, crashes.size()))) {
            line(String.format(
                    Locale.ROOT,
                    " %-9s  %7s  %10s  %14s  %13s",
                    crash.member(),
                    seconds(crash.crashedAt()),
                    after(crash, crash.suspectedAt()),
                    after(crash, crash.declaredAt()),
                    after(crash, crash.knownAt())));
        }
        if (crashes.size() > CRASHES_SHOWN) {
            line(" and " + (crashes.size() - CRASHES_SHOWN) + " more (see --json)");
        }
        line("");
    }

    /** The time from a crash to a stage of its detection, or why there is none. */
    public static String after(Detection crash, OptionalLong when) {
        if (when.isPresent()) {
            return "+" + seconds(when.getAsLong() - crash.crashedAt());
        }
        if (crash.knownAt().isPresent()) {
            // For example, all believed it dead before it crashed, so nobody suspected it afterwards.
            return "skipped";
        }
        return crash.restartedAt().isPresent() ? "restarted" : "not yet";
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
