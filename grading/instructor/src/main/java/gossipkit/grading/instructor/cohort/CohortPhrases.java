package gossipkit.grading.instructor.cohort;

/** The words that {@code class.html} shares with {@code class.md}. */
public final class CohortPhrases {

    public static final String SCORES =
            "A score counts only the checks of a submission, so it can differ from the final mark.";
    public static final String TASKS = "Tasks, the hardest first";
    public static final String BONUS = "Tasks of the bonus, the hardest first";
    public static final String TRIED = "Of those who tried it";
    public static final String RULES = "Rules, most failures first";
    public static final String RULES_NOTE =
            "How many submissions fail a check of the rule. A check can cover several rules."
                    + " One that stops at a TODO does not count.";
    public static final String STARTERS = "The untouched starter, which counts for no rule:";
    public static final String MUTANTS = "Mutants that fail the same checks";
    public static final String MUTANTS_NOTE =
            "Exactly: how many submissions fail the same checks as the mutant. Nearly: at least "
                    + Likeness.NEAR_PERCENT_MIN + " % of the checks that fail on one of the two fail on both."
                    + " A different mistake can fail the same checks, so look at the failures before you draw conclusions.";
    public static final String SAME_CHECKS = "Fails the same checks as";
    public static final String NO_PROOF =
            "Similar code is no proof of copying: honest solutions of the same task are similar too.";

    private CohortPhrases() {}
}
