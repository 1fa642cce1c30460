package gossipkit.tests;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/** The state that the checks and the grader share for one subject. {@link Subject#bind} replaces it. */
@API(status = API.Status.INTERNAL)
public final class RunState {

    /** If this system property is true, {@link #withDefaultSeed} keeps the grade's seed. For tests of the checks. */
    public static final String ANY_SEED = "gossipkit.anySeed";

    private static final long DEFAULT_SEED = 1;

    private static volatile RunState current = new RunState(null, 0);

    private final Optional<SharedRuns> sharedRuns;
    private final Map<String, List<?>> scripts = new HashMap<>();
    private long seed;
    private Subject.Maker maker;
    private Run lastRun;
    /** The state to show if the run {@link #offeredIn} fails, or null. See {@link Holdings#offer}. */
    private Supplier<Holdings> offer;

    private Run offeredIn;
    private Crash lastCrash;
    private String lastCallReturningNull;
    private Error lastLimitError;
    private volatile Throwable firstStop;
    private int recordedCalls;
    private int lastRecordedCommand;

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
        long gradeSeed = state.seed;
        state.seed = Boolean.getBoolean(ANY_SEED) ? gradeSeed : DEFAULT_SEED;
        try {
            runs.run();
        } finally {
            state.seed = gradeSeed;
        }
    }

    /** Empty if the subject can change without a call of {@link Subject#bind}, as under a mutation tester. */
    Optional<SharedRuns> sharedRuns() {
        return sharedRuns;
    }

    /** Returns the generated history with this id, and generates it on first use. */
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

    /** The grader has recorded the call with this ordinal for a diagram. A command is a call that is no query. */
    public void recorded(int ordinal, boolean isCommand) {
        recordedCalls = ordinal;
        lastRecordedCommand = isCommand ? ordinal : lastRecordedCommand;
    }

    int recordedCalls() {
        return recordedCalls;
    }

    int lastRecordedCommand() {
        return lastRecordedCommand;
    }

    public void threw(Throwable thrown, Supplier<String> call) {
        lastCrash = new Crash(thrown, call);
    }

    /** Describes the subject's call that threw this exception. Only the latest exception is remembered. */
    public Optional<String> callThatThrew(Throwable thrown) {
        return Optional.ofNullable(lastCrash)
                .filter(crash -> crash.thrown() == thrown)
                .map(crash -> crash.call().get());
    }

    /** Records the error with which a limit has stopped one call of the subject. */
    public void stoppedCall(Error limit) {
        lastLimitError = limit;
    }

    /** Rethrows an {@link Error}, unless it counts as an exception: a stack overflow, or a {@link #stoppedCall}. */
    public void requireLikeException(Throwable thrown) {
        if (thrown instanceof Error error && !(error instanceof StackOverflowError) && error != lastLimitError) {
            throw error;
        }
    }

    public void returnedNull(String call) {
        lastCallReturningNull = call;
    }

    public Optional<String> takeNull() {
        Optional<String> call = Optional.ofNullable(lastCallReturningNull);
        lastCallReturningNull = null;
        return call;
    }

    /** Records an exception that must fail the run even if a test catches it, as {@code assertThrows} does. */
    public <T extends Throwable> T stop(T thrown) {
        firstStop = firstStop == null ? thrown : firstStop;
        return thrown;
    }

    /** Returns and clears the first exception given to {@link #stop}: an error, a lost process, or a TODO. */
    public Optional<Throwable> takeStop() {
        Optional<Throwable> stop = Optional.ofNullable(firstStop);
        firstStop = null;
        return stop;
    }
}
