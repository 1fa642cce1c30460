package gossipkit.grading.cluster.experiment;

import gossipkit.grading.cluster.experiment.ComparedFigure.Better;
import gossipkit.grading.cluster.metrics.Detection;
import gossipkit.grading.cluster.metrics.Detection.Stage;
import gossipkit.grading.cluster.metrics.FalseAlarms;
import gossipkit.grading.cluster.output.Statistic;
import gossipkit.grading.cluster.simulation.ClusterRun;
import gossipkit.swim.MemberState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.ToDoubleFunction;

/** The figures by which a comparison judges the protocols of a lab. */
final class LabFigures {

    private static final double MILLIS_PER_SECOND = 1_000;
    private static final int ALL = 100;

    private final List<ClusterRun> runs;
    private final List<ComparedFigure> figures = new ArrayList<>();

    private LabFigures(List<ClusterRun> runs) {
        this.runs = runs;
    }

    /** @param kinds the kinds of messages that any run of the comparison has sent */
    static List<ComparedFigure> of(List<ClusterRun> runs, List<String> kinds) {
        LabFigures lab = new LabFigures(runs);
        if (runs.getFirst().counts().swim().isPresent()) {
            lab.addSwim();
        } else {
            lab.addSpread();
            lab.addCurves();
            lab.addMessagesEach();
            kinds.forEach(lab::addMessagesEach);
            lab.addLargest();
        }
        return lab.figures;
    }

    private void addSwim() {
        add("false.deaths.victims", "false deaths", Spelling.WHOLE, LabFigures::victims);
        addUnranked("false.deaths", "  declarations of them", Spelling.WHOLE, run -> raised(run, MemberState.DEAD));
        add("false.suspicions", "false suspicions raised", Spelling.WHOLE, run -> raised(run, MemberState.SUSPECT));
        if (runs.stream().anyMatch(run -> !run.counts().detections().isEmpty())) {
            List.of(Stage.values()).forEach(this::addDetection);
        } else {
            add("rounds.all", "rounds until all agree", Spelling.TENTHS, run -> run.roundsTo(ALL));
        }
        addInformed("know who has come and gone, in the end");
        addMessagesEach();
        // A Sync carries the whole view, and so hides the size of all other messages.
        add(
                "bytes.largest.no_sync",
                "bytes of the largest message but a Sync",
                Spelling.WHOLE,
                LabFigures::largestButSync);
        addLargest();
    }

    private void addDetection(Stage stage) {
        String id = "detection." + stage.name().toLowerCase(Locale.ROOT);
        // The earlier stages only explain the last one.
        Better better = stage == Stage.KNOWN ? Better.LOWER : Better.NEITHER;
        String title = "seconds until a crash is " + stage.title();
        List<Double> bySeed = runs.stream().map(run -> secondsTo(stage, run)).toList();
        List<Detection> all =
                runs.stream().flatMap(run -> run.counts().detections().stream()).toList();
        figures.add(new ComparedFigure(id, "", title, Spelling.TENTHS, better, bySeed, Statistic.whyNone(stage, all)));
    }

    private static double secondsTo(Stage stage, ClusterRun run) {
        List<Detection> crashes = Detection.countedFor(stage, run.counts().detections());
        if (crashes.isEmpty()) {
            return Double.NaN;
        }
        OptionalLong millis = Detection.medianDelay(crashes, stage::of);
        return millis.isPresent() ? millis.getAsLong() / MILLIS_PER_SECOND : Double.POSITIVE_INFINITY;
    }

    private static double raised(ClusterRun run, MemberState state) {
        return run.counts().swim().orElseThrow().falseAlarms().raised(state);
    }

    private static double victims(ClusterRun run) {
        return run.counts().swim().orElseThrow().falseAlarms().raised().stream()
                .filter(FalseAlarms.Raised::isNewDeath)
                .count();
    }

    private static double largestButSync(ClusterRun run) {
        return run.counts().traffic().sent().entrySet().stream()
                .filter(kind -> !kind.getKey().equals("Sync"))
                .mapToLong(kind -> kind.getValue().largest())
                .max()
                .orElse(0);
    }

    /** A lab that tells its outcome in words, as quorum does, is judged by that, and not by speed or cost. */
    private Better ranked(Better usual) {
        return runs.getFirst().counts().outcome().isEmpty() ? usual : Better.NEITHER;
    }

    private void addRounds(String id, String share, int percent) {
        add(id, "rounds until " + share + " know it", Spelling.HUNDREDTHS, run -> run.roundsTo(percent));
    }

    private void addSpread() {
        addRounds("rounds.half", "half", ALL / 2);
        addRounds("rounds.99", "99 %", ALL - 1);
        addRounds("rounds.all", "all", ALL);
        addInformed("know it in the end");
    }

    private void addInformed(String title) {
        figures.add(ComparedFigure.of(
                "informed", title, Spelling.PERCENT, ranked(Better.HIGHER), runs, ClusterRun::percentInformed));
    }

    private void addCurves() {
        for (String curve : runs.getFirst().curves().keySet()) {
            addUnranked(
                    "end." + curve.replace(' ', '_'),
                    curve + ", in the end",
                    Spelling.WHOLE,
                    run -> run.curves().get(curve).getLast());
        }
    }

    private void addMessagesEach() {
        add(
                "messages.each",
                "messages for each member",
                Spelling.TENTHS,
                run -> forEachMember(run, run.counts().traffic().all().messages()));
    }

    private void addMessagesEach(String kind) {
        addUnranked(
                "messages.each." + Statistic.id(kind),
                "  " + kind,
                Spelling.TENTHS,
                run -> forEachMember(run, run.counts().traffic().count(kind)));
    }

    private static double forEachMember(ClusterRun run, long messages) {
        return (double) messages / run.members().size();
    }

    private void addLargest() {
        add(
                "bytes.largest",
                "bytes of the largest message",
                Spelling.WHOLE,
                run -> run.counts().traffic().all().largest());
    }

    private void add(String id, String title, Spelling spelling, ToDoubleFunction<ClusterRun> figure) {
        figures.add(ComparedFigure.of(id, title, spelling, ranked(Better.LOWER), runs, figure));
    }

    private void addUnranked(String id, String title, Spelling spelling, ToDoubleFunction<ClusterRun> figure) {
        figures.add(ComparedFigure.of(id, title, spelling, Better.NEITHER, runs, figure));
    }
}
