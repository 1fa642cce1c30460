package gossipkit.tests.seal.harness;

/**
 * Who really made a message in the lab "seal", with the texts that a diagram shows about it.
 *
 * @param forged whether the message differs from what its origin sealed
 * @param remark the short text after the verdict, which a narrow diagram must not cut off
 * @param detail the text after the statement that the origin has not signed the message
 */
record Source(boolean forged, String remark, String detail) {

    static final Source ORIGIN = new Source(false, "");
    static final Source FORGER = new Source(true, "");

    Source(boolean forged, String remark) {
        this(forged, remark, remark);
    }

    static Source signedBy(String signer) {
        return new Source(true, ", signed by " + signer, "; the signer is " + signer);
    }

    static Source changed(String field) {
        return new Source(true, ", " + field + " changed");
    }
}
