package gossipkit.tests;

import org.apiguardian.api.API;

/** Wraps a failed assertion with the one rule or clause that it blames, since its check may name several. */
@API(status = API.Status.INTERNAL)
public final class RuleAssertionError extends AssertionError {

    private static final long serialVersionUID = 1L;

    private final String clause;

    public RuleAssertionError(String clause, AssertionError failed) {
        super(clause + ": " + failed.getMessage(), failed);
        this.clause = clause;
    }

    public String clause() {
        return clause;
    }
}
