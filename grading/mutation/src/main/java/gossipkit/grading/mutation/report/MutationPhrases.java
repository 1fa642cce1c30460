package gossipkit.grading.mutation.report;

/** The words that the mutation report's pages share with its Markdown and with the screen. */
public final class MutationPhrases {

    public static final String TITLE = "How good the checks are";
    public static final String MUTANT = "the reference with one deliberate bug";
    public static final String FINDS_LINE = "changed line is among the five suspicious lines";
    public static final String FAILING_REFERENCE = "the reference fails a check";
    public static final String STALE = "the code, the checks or the marking have changed since PIT ran";

    private MutationPhrases() {}
}
