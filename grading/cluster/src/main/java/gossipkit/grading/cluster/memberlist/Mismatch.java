package gossipkit.grading.cluster.memberlist;

/**
 * The sender has another cluster label, key or authority than this node. The message tells the user what differs and
 * which option to change; "it" is the sender.
 */
public final class Mismatch extends Malformed {

    private static final long serialVersionUID = 1L;

    private final Layer layer;

    /** The layer in which the sender and this node differ. */
    public enum Layer {
        TLS,
        LABEL,
        KEY
    }

    public Mismatch(Layer layer, String advice) {
        super(advice);
        this.layer = layer;
    }

    public Layer layer() {
        return layer;
    }
}
