package gossipkit.tests.quorum.model;

/** What the rules make of a call. If a message has several flaws, the first of these counts. */
enum Standing {
    STRANGER("its sender is no member"),
    BAD_CERTIFICATE("the certificate is forged, or for another group or holder"),
    LAPSED("the certificate has expired or was revoked"),
    BEYOND_LIMITS("its slot or its payload is beyond the limits"),
    NOT_FROM_ORIGIN("its sender is not the slot's origin"),
    REPEATED("it is not its sender's first of this kind in the slot"),
    /** A message that counts, or any other call. */
    VALID("");

    private final String flaw;

    Standing(String flaw) {
        this.flaw = flaw;
    }

    String flaw() {
        return flaw;
    }
}
