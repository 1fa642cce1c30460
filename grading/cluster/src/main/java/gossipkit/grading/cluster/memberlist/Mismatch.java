package gossipkit.grading.cluster.memberlist;

/**
 * The sender has another cluster label or another key than this node. The message tells the user what differs and which
 * option to change; "it" is the sender.
 */
public final class Mismatch extends Malformed {

    private static final long serialVersionUID = 1L;

    private final boolean ofLabel;

    private Mismatch(boolean ofLabel, String advice) {
        super(advice);
        this.ofLabel = ofLabel;
    }

    static Mismatch ofLabel(String advice) {
        return new Mismatch(true, advice);
    }

    static Mismatch ofKey(String advice) {
        return new Mismatch(false, advice);
    }

    public boolean isOfLabel() {
        return ofLabel;
    }
}
