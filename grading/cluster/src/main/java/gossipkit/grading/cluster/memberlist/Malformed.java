package gossipkit.grading.cluster.memberlist;

import java.io.IOException;

/** Bytes that no member sends, or that this one has no key for. */
public sealed class Malformed extends IOException permits ClusterMismatch {

    private static final long serialVersionUID = 1L;

    /** @param what is wrong with them */
    public Malformed(String what) {
        super(what);
    }

    Malformed(String what, Throwable cause) {
        super(what, cause);
    }
}
