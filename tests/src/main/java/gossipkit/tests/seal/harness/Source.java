package gossipkit.tests.seal.harness;

/**
 * Where a message really comes from, as a diagram tells it.
 *
 * @param forged whether its origin has not sealed it as it is
 * @param remark follows the verdict, which a narrow diagram must not cut off
 * @param detail follows the statement that its origin has not signed it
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
