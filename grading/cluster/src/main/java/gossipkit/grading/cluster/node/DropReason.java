package gossipkit.grading.cluster.node;

import java.util.Locale;

/** Why a node on a real network dropped an incoming or outgoing message. The node's metrics count each reason. */
enum DropReason {
    MALFORMED,
    WRONG_LABEL_OR_KEY,
    /** Only one side uses TLS, or a certificate is refused. */
    TLS_MISMATCH,
    /** The connection ended or timed out in the middle of a message. */
    BROKEN_OFF,
    /** Too much traffic came in at once. {@link #LIMITED_OUT} is the same for outgoing traffic. */
    LIMITED_IN,
    LIMITED_OUT,
    /** A membership update from this node's protocol was not sent, because it could harm the cluster. */
    HELD_BACK,
    /** The user has cut the link. */
    CUT,
    UNREACHABLE;

    /** The label in the metrics. */
    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
