package gossipkit.tests.quorum.model;

/** Why the "quorum" rules ignore a message, or {@link #VALID}. Of several flaws, the first in this order counts. */
enum MessageValidity {
    STRANGER(Task.ADMIT, "A1.sender-is-a-member", "its sender is no member"),
    FORGED(Task.ADMIT, "A2.signature", "the authority has not signed its certificate"),
    OTHER_GROUP(Task.ADMIT, "A2.group", "its certificate is for another group"),
    OTHER_HOLDER(Task.ADMIT, "A2.holder", "its sender is not the holder of its certificate"),
    EXPIRED(Task.LAPSE, "A3.expiry", "its certificate has expired"),
    REVOKED(Task.LAPSE, "A3.revocation", "its certificate was revoked"),
    UNKNOWN_ORIGIN(Task.FLOOD, "L1.origin", "the origin of its slot is no member"),
    BAD_NUMBER(Task.FLOOD, "L1.number", "its number is not from 0 to maxBroadcasts - 1"),
    TOO_LARGE(Task.FLOOD, "L1.payload", "its payload has more than maxPayload bytes"),
    NOT_FROM_ORIGIN(Task.ECHO, "E2.only-the-origin-proposes", "its sender is not the origin of the slot"),
    SECOND_PROPOSE(Task.ECHO, "E2.one-echo-in-a-slot", "it is not the first Propose of the origin in this slot"),
    SAME_VOTE(Task.READY, "V1.a-copy-is-no-vote", "its sender has sent the same vote before"),
    OTHER_VOTE(Task.READY, "V1.the-first-vote-stays", "its sender has voted for another payload before"),
    /** A message that counts, or any other call. */
    VALID(Task.PROPOSE, "", "");

    private final int task;
    private final String clause;
    private final String flaw;

    MessageValidity(int task, String clause, String flaw) {
        this.task = task;
        this.clause = clause;
        this.flaw = flaw;
    }

    /** The first task that must ignore such a message. */
    int task() {
        return task;
    }

    /** The clause that a member breaks if it does not ignore such a message. */
    String clause() {
        return clause;
    }

    String flaw() {
        return flaw;
    }
}
