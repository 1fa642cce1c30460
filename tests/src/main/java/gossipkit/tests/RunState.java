package gossipkit.tests;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/** All that the checks and the grader remember between two calls of {@link Subject#bind}. */
@API(status = API.Status.INTERNAL)
public final class RunState {

    /** The system property with which a test of the checks varies the runs of {@link #withDefaultSeed} too. */
    public static final String ANY_SEED = "gossipkit.anySeed";

    private static final long DEFAULT_SEED = 1;

    private static volatile RunState current = new RunState(null, 0);

    private final Optional<SharedRuns> sharedRuns;
    private final Map<String, List<?>> scripts = new HashMap<>();
    private long seed;
    private Subject.Maker maker;
    private Run lastRun;
    private Supplier<Holdings> offer;
    private Run offeredIn;
    private Crash lastCrash;
    private String lastNull;
    private Error lastLimit;
    private volatile Throwable firstStop;

    private record Crash(Throwable thrown, Supplier<String> call) {}

    private RunState(Subject.Maker maker, long seed) {
        this.maker = maker;
        this.seed = seed;
        this.sharedRuns = Optional.ofNullable(maker).map(Subject.Maker::sharedRuns);
    }

    static void begin(Subject.Maker maker, long seed) {
        current = new RunState(maker, seed);
    }

    public static RunState current() {
        return current;
    }

    /** Null if no implementation is bound. */
    Subject.Maker maker() {
        return maker;
    }

    /** The bound implementation, or else the one that {@link Subject#PROPERTY} names. */
    Subject.Maker requireMaker() {
        if (maker == null) {
            maker = new NamedSubject(System.getProperty(Subject.PROPERTY));
        }
        return maker;
    }

    long seed() {
        return seed;
    }

    /**
     * Plays runs that decide the pass with the default seed, whatever the grade's is. Otherwise a bug that strikes by
     * chance would pass with some seeds and fail with others.
     */
    public static void withDefaultSeed(Runnable runs) {
        RunState state = current;
        long ofGrade = state.seed;
        state.seed = Boolean.getBoolean(ANY_SEED) ? ofGrade : DEFAULT_SEED;
        try {
            runs.run();
        } finally {
            state.seed = ofGrade;
        }
    }

    /** Empty where nobody says when the class changes, as under a mutation tester. */
    Optional<SharedRuns> sharedRuns() {
        return sharedRuns;
    }

    /** Writes each script once. */
    List<?> script(String id, Function<String, List<?>> write) {
        return scripts.computeIfAbsent(id, write);
    }

    void began(Run run) {
        lastRun = run;
    }

    Optional<Run> lastRun() {
        return Optional.ofNullable(lastRun);
    }

    void offer(Supplier<Holdings> holdings) {
        offer = holdings;
        offeredIn = lastRun;
    }

    Optional<Supplier<Holdings>> takeOffer() {
        Optional<Supplier<Holdings>> taken = Optional.ofNullable(offer).filter(any -> offeredIn == lastRun);
        offer = null;
        return taken;
    }

    public void threw(Throwable thrown, Supplier<String> call) {
        lastCrash = new Crash(thrown, call);
    }

    /** The call that threw this, if it was one of the subject's, and the last that threw. */
    public Optional<String> callThatThrew(Throwable thrown) {
        return Optional.ofNullable(lastCrash)
                .filter(crash -> crash.thrown() == thrown)
                .map(crash -> crash.call().get());
    }

    /** A limit has stopped one call with this. */
    public void stoppedCall(Error limit) {
        lastLimit = limit;
    }

    /** Throws that error again, unless it costs what an exception in that call would cost. */
    public void requireLikeException(Throwable thrown) {
        if (thrown instanceof Error error && !(error instanceof StackOverflowError) && error != lastLimit) {
            throw error;
        }
    }

    public void returnedNull(String call) {
        lastNull = call;
    }

    /** The last call that has returned null, since this was last asked. */
    public Optional<String> takeNull() {
        Optional<String> call = Optional.ofNullable(lastNull);
        lastNull = null;
        return call;
    }

    /** The run must fail with this, even if a test catches it, as {@code assertThrows} does. */
    public <T extends Throwable> T stop(T thrown) {
        firstStop = firstStop == null ? thrown : firstStop;
        return thrown;
    }

    /** The first {@link #stop} since this was last asked: an error, a lost process, or a TODO. */
    public Optional<Throwable> takeStop() {
        Optional<Throwable> stop = Optional.ofNullable(firstStop);
        firstStop = null;
        return stop;
    }
}
