package gossipkit.grading.cluster.memberlist;

/**
 * Thrown when a sender has another cluster label, key or TLS setup than this node. The message tells the user what
 * differs and which option to change; in that message, "it" is the sender.
 */
public final class ClusterMismatch extends Malformed {

    private static final long serialVersionUID = 1L;

    private final Layer layer;

    public enum Layer {
        TLS,
        LABEL,
        KEY
    }

    public ClusterMismatch(Layer layer, String advice) {
        super(advice);
        this.layer = layer;
    }

    public Layer layer() {
        return layer;
    }
}
