package gossipkit.grading.cluster.node;

import java.util.Locale;

/** Why a message was not read or not sent. */
enum DropReason {
    MALFORMED,
    WRONG_LABEL_OR_KEY,
    /** Only one side uses TLS, or a certificate is refused. */
    TLS_MISMATCH,
    /** The connection ended or timed out in the middle of a message. */
    BROKEN_OFF,
    LIMITED_IN,
    LIMITED_OUT,
    /** The protocol made a claim about another member that could harm the cluster. */
    HELD_BACK,
    /** The user has cut the link. */
    CUT,
    UNREACHABLE;

    /** Its name in the metrics. */
    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
