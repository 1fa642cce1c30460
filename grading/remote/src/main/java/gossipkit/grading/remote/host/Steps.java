package gossipkit.grading.remote.host;

/**
 * Counts the steps of the call under way: each time round a loop, and each method that is entered. The classes of a
 * submission report them, see {@link CountedClass}. Past the budget every further step throws, so that it helps nobody
 * to catch what is thrown. Outside of a call there is no budget.
 *
 * <p>One call at a time: a submission has one caller.
 */
public final class Steps {

    private static final long UNLIMITED = Long.MAX_VALUE;

    /** Most calls take fewer steps, and so pay nothing for the search for endless loops. */
    private static final long UNWATCHED_STEPS = 5_000;

    private static long watchedBelow;
    private static boolean watching;
    private static boolean cutsShort = true;
    private static KnownEndlessLoops loops = new KnownEndlessLoops();
    private static long budget = UNLIMITED;
    private static long left = UNLIMITED;
    private static EndlessCall spent;
    private static LongCallLimiter longCalls;

    private Steps() {}

    /**
     * One step more.
     *
     * @param site a {@link StepSite}
     * @throws EndlessCall if the budget is spent, or the thread was abandoned
     */
    public static void count(int site) {
        // All threads share the count, so an abandoned call would use up the steps of later ones.
        if (AbandonableThread.isCurrentAbandoned()) {
            throw EndlessCall.stopped("was stopped: " + EndlessCall.SLOW_OR_ENDLESS);
        }
        if (--left < watchedBelow) {
            watch(site);
        }
    }

    private static void watch(int site) {
        if (spent != null) {
            throw spent;
        }
        LongCallLimiter judge = longCalls;
        if (judge != null) {
            watchLongCall(judge, site);
            return;
        }
        if (!watching) {
            watching = true;
            loops = SubmissionLine.running()
                    .map(line -> line.submission().endlessLoops())
                    .orElseGet(KnownEndlessLoops::new);
            loops.beginCall();
            watchedBelow = loops.isEmpty() || !cutsShort ? budget / 2 : watchedBelow;
        }
        if (left < 0) {
            loops.rememberCall();
            spent = EndlessCall.at(StepSite.lineOf(site), budget);
            throw spent;
        }
        if (left < budget / 2) {
            loops.noteLate(site);
        }
        if (cutsShort && loops.isEndlessAt(site)) {
            throw stop(EndlessCall.againAt(StepSite.lineOf(site), budget));
        }
    }

    private static void watchLongCall(LongCallLimiter judge, int site) {
        if (!watching) {
            watching = true;
            judge.beginCall();
        }
        watchedBelow = Math.max(0, left - judge.unwatchedSteps());
        judge.whyStopped(site, budget - left, budget).ifPresent(reason -> {
            throw stop(reason);
        });
    }

    /** Whether the next calls are stopped early in the {@link KnownEndlessLoops}. */
    public static void cutShort(boolean wanted) {
        cutsShort = wanted;
    }

    /** Until the next {@link #begin}, that judge decides when a call is stopped. */
    public static void judgeBy(LongCallLimiter judge) {
        longCalls = judge;
    }

    /** Makes the call under way ask its judge at the next step. Steps are rare while it works inside the JDK. */
    public static void askJudgeSoon() {
        watchedBelow = UNLIMITED;
    }

    /** Ends the call under way for that reason, even if it catches the result. The steps that it had left stay unspent. */
    static EndlessCall stop(EndlessCall reason) {
        if (budget != UNLIMITED && spent == null) {
            spent = reason;
            budget -= left;
            left = 0;
        }
        return reason;
    }

    /** Ends the call under way at its next step, even if it catches what it was thrown. */
    public static void spendAll() {
        longCalls = null;
        if (budget != UNLIMITED) {
            left = 0;
        }
    }

    /** A call begins, which may take {@link Limits#STEPS_OF_CALL}. */
    public static void begin() {
        begin(Limits.STEPS_OF_CALL);
    }

    /** A call begins, which may take so many steps. */
    public static void begin(long steps) {
        budget = steps;
        longCalls = null;
        spent = null;
        renew();
    }

    /** The next call begins with the same budget. Returns how many steps the last one took. */
    public static long renew() {
        long taken = budget - left;
        left = budget;
        watchedBelow = spent == null ? Math.max(0, budget - UNWATCHED_STEPS) : 0;
        watching = false;
        return taken;
    }

    /** Changes the budget, between two calls. */
    public static void limit(long steps) {
        budget = steps;
        renew();
    }

    /** The steps of the call under way. Another thread may see an older value. */
    public static long taken() {
        return budget - left;
    }

    /** The call is over; how many steps it took. */
    public static long end() {
        long taken = budget - left;
        budget = UNLIMITED;
        left = UNLIMITED;
        watchedBelow = 0;
        return taken;
    }

    /** Why the last call was stopped, or null if it was not: it may have caught what was thrown, and returned. */
    public static EndlessCall spent() {
        return spent;
    }
}
