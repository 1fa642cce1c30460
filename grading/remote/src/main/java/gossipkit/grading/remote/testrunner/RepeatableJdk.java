package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.host.Replaces;
import gossipkit.grading.remote.host.SubmissionScope;
import gossipkit.grading.remote.host.jdk.ThreadCalls;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/** Replaces the real clock and unseeded random numbers in tests, so that every run gives the same results. */
public final class RepeatableJdk {

    private static final Instant START = Instant.parse("2025-01-01T00:00:00Z");

    /** Each reading moves the clock, so that a loop which waits for it ends. */
    private static final long NANOS_PER_READING = 10_000;

    private static final String ALGORITHM = "L64X128MixRandom";

    private static SplittableRandom seeds = new SplittableRandom(0);
    private static Instant now = START;

    private RepeatableJdk() {}

    public static void reset(long seed) {
        reset(seed, Duration.ZERO);
    }

    /** Restarts the seeds and the clock for a new run. The clock starts {@code ahead} later than usual. */
    static void reset(long seed, Duration ahead) {
        reseed(seed);
        now = START.plus(ahead);
    }

    /** Reseeds for the next test of a run. The clock is not reset, since tests may share times read from it. */
    static void reseed(long seed) {
        seeds = new SplittableRandom(seed);
    }

    /** The seed for the constructor of a generator that was given no seed. */
    @Replaces({"java/util/Random.<init>", "java/util/SplittableRandom.<init>"})
    public static synchronized long seed() {
        return seeds.nextLong();
    }

    @Replaces({"java/lang/Math.random", "java/lang/StrictMath.random"})
    public static synchronized double random() {
        return seeds.nextDouble();
    }

    /** For {@code ThreadLocalRandom} and {@code SecureRandom}, which are renamed to {@code Random} first. */
    @Replaces({"java/util/Random.current", "java/util/Random.getInstanceStrong"})
    public static Random current() {
        return new Random(seed());
    }

    @Replaces("java/util/UUID.randomUUID")
    public static UUID uuid() {
        // The fixed bits say "version 4" and "the usual variant".
        return new UUID(seed() & ~0xf000L | 0x4000L, seed() >>> 2 | Long.MIN_VALUE);
    }

    @Replaces("java/util/Collections.shuffle")
    public static void shuffle(List<?> list) {
        Collections.shuffle(list, current());
    }

    @Replaces("java/util/random/RandomGenerator.getDefault")
    public static RandomGenerator generator() {
        return seeds.split();
    }

    @Replaces("java/util/random/RandomGenerator.of")
    public static RandomGenerator generator(String algorithm) {
        return generator();
    }

    @Replaces("java/util/random/RandomGeneratorFactory.getDefault")
    public static RandomGeneratorFactory<RandomGenerator> factory() {
        return RandomGeneratorFactory.of(ALGORITHM);
    }

    /** {@code SecureRandom} ignores its seed. */
    @Replaces("java/util/random/RandomGeneratorFactory.of")
    public static RandomGeneratorFactory<RandomGenerator> factory(String algorithm) {
        return RandomGeneratorFactory.of(algorithm.equals("SecureRandom") ? ALGORITHM : algorithm);
    }

    @Replaces("java/util/random/RandomGeneratorFactory.create")
    public static RandomGenerator create(RandomGeneratorFactory<?> factory) {
        return factory.create(seed());
    }

    public static synchronized Instant instant() {
        now = now.plusNanos(NANOS_PER_READING);
        return now;
    }

    @Replaces({"java/lang/System.currentTimeMillis", "java/util/Date.<init>"})
    public static long millis() {
        return instant().toEpochMilli();
    }

    @Replaces("java/lang/System.nanoTime")
    public static long nanos() {
        Instant time = instant();
        return TimeUnit.SECONDS.toNanos(time.getEpochSecond()) + time.getNano();
    }

    @Replaces("java/lang/Thread.sleep")
    public static void sleep(long millis) throws InterruptedException {
        sleep(millis, 0);
    }

    @Replaces("java/lang/Thread.sleep")
    public static void sleep(long millis, int nanos) throws InterruptedException {
        if (millis < 0) {
            throw new IllegalArgumentException("timeout value is negative");
        } else if (nanos < 0 || nanos >= TimeUnit.MILLISECONDS.toNanos(1)) {
            throw new IllegalArgumentException("nanosecond timeout value out of range");
        }
        sleep(Duration.ofMillis(millis).plusNanos(nanos));
    }

    @Replaces("java/lang/Thread.sleep")
    public static void sleep(Duration time) throws InterruptedException {
        sleep(TimeUnit.NANOSECONDS, TimeUnit.NANOSECONDS.convert(time));
    }

    @Replaces("java/util/concurrent/TimeUnit.sleep")
    public static void sleep(TimeUnit unit, long time) throws InterruptedException {
        long nanos = unit.toNanos(Math.max(0, time));
        if (ThreadCalls.interrupted()) {
            throw new InterruptedException("sleep interrupted");
        }
        if (!TestThreads.others().isEmpty()) {
            TimeUnit.NANOSECONDS.sleep(realNanos(nanos));
        }
        now = now.plusNanos(nanos);
        SleepTimeout.charge(nanos);
    }

    /**
     * How long a sleep really takes in a test with threads. They may deliver what the sleeper polls for, or interrupt
     * it. But without a timeout, a submission could delay its grading for ever, so it does not wait.
     */
    private static long realNanos(long nanos) {
        long left = SleepTimeout.nanosLeft();
        return left == SleepTimeout.UNLIMITED && SubmissionScope.isRunning() ? 0 : Math.min(nanos, left);
    }

    @Replaces("java/time/InstantSource.system")
    public static InstantSource source() {
        return RepeatableJdk::instant;
    }

    @Replaces("java/time/Clock.system")
    public static Clock clock(ZoneId zone) {
        return source().withZone(zone);
    }

    @Replaces({"java/time/Clock.systemUTC", "java/time/Clock.systemDefaultZone"})
    public static Clock clock() {
        return clock(ZoneOffset.UTC);
    }
}
