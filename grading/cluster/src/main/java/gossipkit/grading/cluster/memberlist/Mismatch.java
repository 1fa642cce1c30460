package gossipkit.grading.cluster.memberlist;

/**
 * The sender has another cluster label, key or authority than this node. The message tells the user what differs and
 * which option to change; "it" is the sender.
 */
public final class Mismatch extends Malformed {

    private static final long serialVersionUID = 1L;

    private final Layer layer;

    /** Where the two differ. */
    public enum Layer {
        TLS,
        LABEL,
        KEY
    }

    private Mismatch(Layer layer, String advice) {
        super(advice);
        this.layer = layer;
    }

    /** Only one side uses TLS, or a certificate is refused. */
    public static Mismatch ofTls(String advice) {
        return new Mismatch(Layer.TLS, advice);
    }

    static Mismatch ofLabel(String advice) {
        return new Mismatch(Layer.LABEL, advice);
    }

    static Mismatch ofKey(String advice) {
        return new Mismatch(Layer.KEY, advice);
    }

    public Layer layer() {
        return layer;
    }
}
