package gossipkit.sim;

/**
 * A run had more events than {@link SimulationSettings#eventBudget()} allows, or an endless {@link CausalChain}.
 * Without these limits, a protocol that answers every message with two would run for ever. Counting events gives the
 * same result on every machine; a clock does not.
 */
public final class BudgetExhausted extends RuntimeException {

    private static final long serialVersionUID = 1L;

    BudgetExhausted(long eventBudget, long atMillis) {
        super("the run used up its " + eventBudget + " events by " + atMillis + " ms");
    }

    /** @param what says which limit the run has exceeded */
    public BudgetExhausted(String what) {
        super(what);
    }
}
