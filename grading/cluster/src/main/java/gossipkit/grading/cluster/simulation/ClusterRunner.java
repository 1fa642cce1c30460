package gossipkit.grading.cluster.simulation;

import gossipkit.grading.cluster.metrics.RunCount;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.sim.Cluster;
import gossipkit.sim.Invariant;
import gossipkit.sim.Step;
import gossipkit.sim.TraceEvent;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.simulation.SimulatedLab;
import gossipkit.tests.simulation.Watcher;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/**
 * Runs a cluster of a subject through a scenario, round by round.
 *
 * @param <P> the interface of a member
 */
public final class ClusterRunner<P> {

    /** Far more than a round takes: whoever takes longer never ends. */
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private static final Duration LIMIT_PER_MEMBER = Duration.ofMillis(20);

    private final List<LoadedSubject> subjects;
    private final Scenario scenario;
    private final SimulatedLab<P> lab;
    private final List<String> members;
    private final Watcher<P> census;
    private final RunCount count;
    private final MemberGuard guard;
    private final CurveCount curves;
    private Optional<Recording<P>> recording = Optional.empty();
    private Optional<Watcher<P>> curveWatcher = Optional.empty();
    private Cluster<P> cluster;
    private long nowMillis;

    private ClusterRunner(List<LoadedSubject> subjects, Scenario scenario, SimulatedLab<P> lab, MemberGuard guard) {
        int size = scenario.settings().members();
        this.subjects = List.copyOf(subjects);
        this.scenario = scenario;
        this.lab = lab;
        this.guard = guard;
        members = names(size);
        census = lab.census(members);
        curves = new CurveCount(lab.picture(), size);
        count = new RunCount(census, scenario.round().toMillis(), lab.words(), scenario.sites());
    }

    /**
     * @param subjects make the members, each those of its lab; the first is the one that is looked at
     * @param guard the same for all runs: the process of an isolated subject ends with the thread that has started it
     */
    public static ClusterRunner<?> of(List<LoadedSubject> subjects, Scenario scenario, MemberGuard guard) {
        return new ClusterRunner<>(subjects, scenario, scenario.lab(), guard);
    }

    /** A guard for runs of up to so many members. */
    public static MemberGuard guard(int members) {
        return new MemberGuard(LIMIT.plus(LIMIT_PER_MEMBER.multipliedBy(members)));
    }

    /** The names of so many members, in the order of their numbers. */
    public static List<String> names(int members) {
        return IntStream.rangeClosed(1, members).mapToObj(Nodes::name).toList();
    }

    /** Call this before the run: the recording then takes it down, on another thread. */
    public Recording<P> startRecording() {
        recording = Optional.of(new Recording<>(lab, members));
        return recording.get();
    }

    /** Call this before the run, which then has the curves of the lab's picture. SWIM has figures of its own. */
    public void countCurves() {
        if (!count.followsBeliefs()) {
            curveWatcher = Optional.of(lab.watcher(members, curves));
        }
    }

    /**
     * Runs it to its end, or until a member fails it.
     *
     * @param progress hears after each round what virtual time it is, in milliseconds
     * @throws gossipkit.grading.core.base.GraderFault if the run breaks down through no fault of the members
     */
    public ClusterRun run(LongConsumer progress) {
        return runWhile(() -> true, progress);
    }

    /** The same, but ends with the first round after which all members know the news. */
    public ClusterRun runUntilAllKnow() {
        return runWhile(() -> !count.allKnow(), now -> {});
    }

    /** The same, but only a round that ends after that time counts. */
    public ClusterRun runUntilAllKnowAfter(Duration time) {
        return runWhile(() -> nowMillis <= time.toMillis() || !count.allKnow(), now -> {});
    }

    private ClusterRun runWhile(BooleanSupplier wanted, LongConsumer progress) {
        Optional<Failure> failure = guard.run(this::start);
        while (failure.isEmpty()
                && wanted.getAsBoolean()
                && nowMillis < scenario.length().toMillis()) {
            failure = guard.run(this::nextRound);
            progress.accept(nowMillis);
        }
        if (failure.isPresent() && cluster != null) {
            // The call that failed lies within a round.
            nowMillis = cluster.nowMillis();
        }
        subjects.forEach(failure.isEmpty() ? LoadedSubject::endRun : LoadedSubject::abandonRun);
        recording.ifPresent(one -> one.end(nowMillis));
        failure.ifPresent(why -> recording.ifPresent(one -> showFailedMember(why, one)));
        return new ClusterRun(
                subjects.get(0).name(), scenario, members, count.end(nowMillis), nowMillis, failure, curves.byTitle());
    }

    /** The script's own questions to a member are not in the trace, and their failures name no member. */
    private void showFailedMember(Failure failure, Recording<P> recorded) {
        recorded.lastCalled()
                .filter(member -> failure.found().contains(" of " + member + " "))
                .ifPresent(member -> recorded.fail(nowMillis, member));
    }

    private void start() {
        List<Invariant<P>> observers = census.looksInside() ? List.of(new Observer()) : List.of();
        cluster = new Cluster<>(
                lab.adapter(scenario.config(), members.size(), this::make), scenario.settings(), observers);
        scenario.sites().ifPresent(cluster::setSites);
        cluster.trace().follow(this::happened);
        Cast.play(scenario, cluster, lab.script(cluster, scenario.config()));
    }

    private <T> T make(Class<T> type, Object... arguments) {
        LoadedSubject maker = subjects.stream()
                .filter(subject -> subject.lab().exercise().type() == type)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("nobody makes a " + type));
        return maker.instances().makeAs(type, arguments);
    }

    private void happened(TraceEvent event) {
        count.accept(event);
        recording.ifPresent(one -> one.accept(event));
        curveWatcher.ifPresent(watcher -> watcher.accept(event));
    }

    private void nextRound() {
        long left = scenario.length().toMillis() - nowMillis;
        cluster.runFor(Duration.ofMillis(Math.min(left, scenario.round().toMillis())));
        nowMillis = cluster.nowMillis();
        curveWatcher.ifPresent(watcher -> {
            watcher.passTo(nowMillis);
            curves.endRound();
        });
    }

    /** Shows those who look inside each member that was called. */
    private final class Observer implements Invariant<P> {

        @Override
        public String name() {
            return "observer";
        }

        @Override
        public Optional<String> brokenBy(Step<P> step) {
            census.called(step);
            count.look(step.atMillis());
            recording.ifPresent(one -> one.called(step));
            curveWatcher.ifPresent(watcher -> watcher.called(step));
            return Optional.empty();
        }
    }
}
