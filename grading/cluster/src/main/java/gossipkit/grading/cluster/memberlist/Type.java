package gossipkit.grading.cluster.memberlist;

/** The first byte of each message. */
final class Type {

    static final byte PING = 0;
    static final byte PING_REQ = 1;
    static final byte ACK = 2;
    static final byte SUSPECT = 3;
    static final byte ALIVE = 4;
    static final byte DEAD = 5;
    static final byte EXCHANGE = 6;
    static final byte COMPOUND = 7;
    static final byte USER = 8;
    static final byte COMPRESSED = 9;
    static final byte ENCRYPTED = 10;
    static final byte NACK = 11;
    static final byte CRC = 12;
    static final byte REFUSAL = 13;
    static final int LABEL = 244;

    private Type() {}

    /** Whether it is followed by fields. */
    static boolean isKnown(int type) {
        return type >= PING && type <= EXCHANGE || type == NACK || type == REFUSAL;
    }
}
