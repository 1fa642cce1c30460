package gossipkit.grading.remote.host;

import java.time.Duration;

/**
 * All limits that a submission meets. The instructions tell them to learners, and a test compares.
 *
 * <p>A grade must not depend on the machine or its load. So endless work is found by counting steps, and the limits in
 * seconds stand behind that: they are generous, and count what a submission's own processes compute, not the clock.
 */
public final class Limits {

    /** How often one call may go round a loop or enter a method. The reference needs some thousands. */
    public static final long STEPS_OF_CALL = 10_000_000;

    /** The steps of one call in an imported test that does not grade speed: a few seconds of a plain loop. */
    public static final long STEPS_OF_SLOW_CALL = 2_000_000_000;

    /** The steps after which counting pauses under a timeout. Counting them takes a few tenths of a second. */
    public static final long STEPS_OF_LONG_CALL = 150_000_000;

    /** The steps that one second of an imported test's own timeout stands for. */
    public static final long STEPS_OF_SECOND = 1_000_000_000;

    /** The steps of all calls of one task. */
    public static final long STEPS_OF_TASK = 1_000_000_000;

    /** How often in a row a call may go round a loop in which an earlier call has used up its steps. */
    public static final int ROUNDS_OF_ENDLESS_LOOP = 5_000;

    /** What one call may compute. Only work inside the JDK gets there without being stopped by its steps. */
    public static final Duration COMPUTING_OF_CALL = Duration.ofSeconds(2);

    /** What one imported test may compute in a grade, at least. Counting its steps can double its time. */
    public static final Duration COMPUTING_OF_CHECK = Duration.ofSeconds(20);

    /** What all calls of one task may compute. */
    public static final Duration COMPUTING_OF_TASK = Duration.ofSeconds(60);

    /** What the compiler may compute for one submission. */
    public static final Duration COMPILING = Duration.ofSeconds(10);

    /** The stack of an imported test. {@link PausableSteps} makes small frames 2.5 times as large as in plain Java. */
    public static final int STACK_BYTES = 2_560 << 10;

    /** How many megabytes of objects a submission may keep. */
    public static final int MEMORY_MEGABYTES = 128;

    /** How much of what a submission prints is kept. */
    public static final int PRINTED_BYTES = 20_000;

    /** After that, how much of what each call prints is kept: a failure shows it beside the call. */
    public static final int PRINTED_BYTES_OF_CALL = 2_000;

    /** How many source files there may be. */
    public static final int SOURCE_FILES = 200;

    /** How large one of them may be. */
    public static final int SOURCE_FILE_BYTES = 1_000_000;

    /** How large all of them may be: in a small zip, many can be one and the same. */
    public static final int SOURCE_BYTES = 8_000_000;

    /** How many of a learner's own tests of a lab are graded. */
    public static final int TESTS = 500;

    /** The size of all data files that a learner's tests read. Each may be as large as a source file. */
    public static final int DATA_BYTES = 2_000_000;

    /** What one of a learner's tests may compute between two calls. */
    public static final Duration COMPUTING_OF_TEST = Duration.ofSeconds(10);

    /** What one run of one of them may compute, with the implementation that it calls. */
    public static final Duration COMPUTING_OF_RUN = Duration.ofSeconds(20);

    /** What all runs of all of them may compute. */
    public static final Duration COMPUTING_OF_TESTS = Duration.ofMinutes(20);

    /** How many calls one test of an imported lab may make, or one try of a property. */
    public static final int CALLS_OF_CHECK = 300_000;

    /** How often one of them may call members. */
    public static final int CALLS_OF_TEST = 100_000;

    private Limits() {}
}
