package gossipkit.tests;

/** What a check insists on. */
public final class Demands {

    private Demands() {}

    /**
     * @param rule the rule that demands it
     * @param holds whether it is so
     * @param expected what the rule demands here, as the end of a sentence that begins with "expected"
     * @param found what is there instead
     * @throws RuleBroken if it is not so
     */
    public static void demand(String rule, boolean holds, String expected, Object found) {
        if (!holds) {
            throw new RuleBroken(rule, expected, String.valueOf(found));
        }
    }

    /**
     * For the symptom of a classic mistake. Call it before the demands that the same mistake breaks too.
     *
     * @param seen whether the run shows the symptom
     * @throws RuleBroken {@linkplain RuleBroken#asSymptom() as a symptom}, if it does
     */
    public static void demandNoSymptom(String rule, boolean seen, String expected, Object found) {
        if (seen) {
            throw new RuleBroken(rule, expected, String.valueOf(found)).asSymptom();
        }
    }

    /**
     * @param rule the rule that demands it
     * @param what what is compared, put before what is expected
     * @throws RuleBroken if the two are not equal
     */
    public static void demandEqual(String rule, String what, Object expected, Object found) {
        if (!expected.equals(found)) {
            throw Contrast.broken(rule, what, expected, found);
        }
    }

    /**
     * Rule R1 of most labs, for a call with null.
     *
     * @param what the call, as a learner would write it
     * @throws RuleBroken if it throws no {@link NullPointerException}
     */
    public static void demandRefused(String what, Runnable call) {
        if (!refuses(call)) {
            throw notRefused(what);
        }
    }

    /** Whether the call throws a {@link NullPointerException}. */
    public static boolean refuses(Runnable call) {
        try {
            call.run();
            return false;
        } catch (NullPointerException refused) {
            return true;
        }
    }

    /** The failure of a call that has accepted null. */
    public static RuleBroken notRefused(String call) {
        return new RuleBroken("R1", call + " to throw a NullPointerException", "no exception");
    }
}
