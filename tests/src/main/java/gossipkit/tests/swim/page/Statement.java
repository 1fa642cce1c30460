package gossipkit.tests.swim.page;

import gossipkit.tests.RuleAssertionError;

/**
 * Statements of the page that many properties rely on. A failure that cites one has the sentence and the hints of that
 * statement, whichever property has found it. So a wrong seq is never blamed on an address.
 */
enum Statement {
    SYNC("bootstrap.a-sync-request-is-answered-with-the-view"),
    ADDRESS_OF_SYNC("bootstrap.the-sync-goes-where-the-request-came-from"),
    MERGE("bootstrap.the-winning-claim-is-stored"),
    REPORT("bootstrap.each-change-of-state-is-reported"),
    PING("probe_cycle.exactly-the-active-are-pinged"),
    ACK("ping_ack.each-ping-gets-an-ack"),
    ADDRESS_OF_ACK("ping_ack.an-ack-goes-where-the-request-came-from"),
    RELAY("ping_ack.a-relay-forwards-the-ack");

    /** The property below which lab.yaml has the words. */
    final String id;

    Statement(String id) {
        this.id = id;
    }

    /** Cites this statement if an assertion fails, unless a more exact one is cited already. */
    void judge(Runnable assertions) {
        try {
            assertions.run();
        } catch (RuleAssertionError cited) {
            throw cited;
        } catch (AssertionError failure) {
            RuleAssertionError cited = new RuleAssertionError(id, failure);
            // These name the calls that the diagram marks.
            for (Throwable note : failure.getSuppressed()) {
                cited.addSuppressed(note);
            }
            throw cited;
        }
    }
}
