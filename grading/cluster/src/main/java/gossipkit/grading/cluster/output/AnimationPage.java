package gossipkit.grading.cluster.output;

import gossipkit.grading.cluster.metrics.Detection;
import gossipkit.grading.cluster.metrics.FalseAlarms;
import gossipkit.grading.cluster.simulation.ClusterRun;
import gossipkit.grading.cluster.simulation.Recording;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.report.html.Page;
import gossipkit.grading.report.html.ReplayPage;
import gossipkit.grading.report.html.Templates;
import gossipkit.sim.Trace;
import gossipkit.tests.simulation.SimulatedLab;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A recording as one HTML file that plays it. It asks nothing of any network.
 *
 * @param title what it is a run of
 * @param notes what else there is to know of it, a line each
 * @param animation what the scripts play
 * @param failure why a run of {@code simulate} ended early
 * @param crashes how each crash was noticed; only a run of {@code simulate} has these, false alarms and figures
 * @param replay the check whose run it is, if it is a check's
 */
public record AnimationPage(
        String title,
        List<String> notes,
        Animation animation,
        Optional<String> failure,
        List<Detection> crashes,
        List<FalseAlarms.Raised> falseAlarms,
        List<StatisticGroup> figures,
        Optional<ReplayPage> replay) {

    private static final List<String> SCRIPTS = List.of(
            "data",
            "state",
            "names",
            "colours",
            "signs",
            "messages",
            "tallies",
            "ring",
            "sites",
            "charts",
            "telling",
            "panel",
            "film",
            "controls",
            "pointing",
            "link");

    private static final String WITHOUT_CONTENTS = "What the messages carried is too much for a page, and left out.";

    /** Makes the texts safe to print, and notes what the page leaves out. */
    public AnimationPage {
        title = Harmless.line(title, Harmless.CHARS_MAX);
        Stream<String> left = animation.messages().withContents() ? Stream.of() : Stream.of(WITHOUT_CONTENTS);
        notes = Stream.concat(notes.stream(), left)
                .map(note -> Harmless.part(note, Harmless.CHARS_MAX))
                .toList();
    }

    /**
     * The page of a run of {@code simulate}, with its settings and figures.
     *
     * @throws gossipkit.grading.core.base.UsageError if it is too much for a page
     */
    public static String of(ClusterRun run, Recording<?> recording) {
        Animation animation = Animation.of(
                recording, run.scenario().round().toMillis(), run.endMillis(), SiteLayout.of(run.scenario()));
        return new AnimationPage(
                        SimulationText.title(run),
                        SimulationText.notes(run),
                        animation,
                        run.failureText(),
                        run.counts().detections(),
                        run.counts()
                                .swim()
                                .map(swim -> swim.falseAlarms().raised())
                                .orElse(List.of()),
                        Statistics.groups(run),
                        Optional.empty())
                .html();
    }

    static String html(String title, Animation animation, List<String> notes, Optional<ReplayPage> replay) {
        return new AnimationPage(title, notes, animation, Optional.empty(), List.of(), List.of(), List.of(), replay)
                .html();
    }

    private String html() {
        return Templates.fill("simulate/animation.jte", this);
    }

    /** The page of what a trace still knows. */
    public static String of(String title, SimulatedLab<?> lab, Trace trace, List<String> notes) {
        return html(title, Animation.of(lab, trace), notes, Optional.empty());
    }

    /** The page of a check's run: it shows the failure and the steps too, and opens at the end of a run that failed. */
    public static String of(ReplayPage replay, SimulatedLab<?> lab, Trace trace, List<String> notes) {
        return html(replay.title(), Animation.of(lab.forReplay(), trace), notes, Optional.of(replay));
    }

    /** What the layout needs to know. */
    public Page page() {
        boolean withSites = !animation.sites().isEmpty();
        Page styled = Page.of(title).withStyle("simulate.css");
        Page page = (withSites ? styled.withStyle("simulate-sites.css") : styled).withScript(scripts(withSites));
        return replay.map(check -> check.addTo(page)).orElse(page);
    }

    /** Whether a member or a check has failed the run. */
    public boolean hasFailed() {
        return failure.isPresent()
                || replay.filter(run -> !run.check().passed()).isPresent();
    }

    private static String[] scripts(boolean withSites) {
        return SCRIPTS.stream()
                .filter(name -> withSites || !name.equals("sites"))
                .map(name -> "simulate-" + name + ".js")
                .toArray(String[]::new);
    }
}
