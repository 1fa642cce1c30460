package gossipkit.tests.seal.harness;

/**
 * Who really made a message in the lab "seal", with the texts that a diagram shows about it.
 *
 * @param forged whether the message differs from what its origin (the stated author) sealed
 * @param remark the short text after the answer of {@code admit}, which a narrow diagram must not cut off
 * @param detail the text after the statement that the origin has not signed the message
 */
record MessageProvenance(boolean forged, String remark, String detail) {

    static final MessageProvenance ORIGIN = new MessageProvenance(false, "");
    static final MessageProvenance FORGER = new MessageProvenance(true, "");

    MessageProvenance(boolean forged, String remark) {
        this(forged, remark, remark);
    }

    static MessageProvenance signedBy(String signer) {
        return new MessageProvenance(true, ", signed by " + signer, "; the signer is " + signer);
    }

    static MessageProvenance changed(String field) {
        return new MessageProvenance(true, ", " + field + " changed");
    }
}
