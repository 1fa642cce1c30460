package gossipkit.tests.seal.harness;

import gossipkit.net.Bytes;
import gossipkit.tests.Awkward;

/** The payloads of the messages in a "seal" history. Replay tokens hold the names or the ordinals. */
public enum Payload {
    USUAL(Bytes.utf8("node3 is up"), "the usual payload"),
    EMPTY(Bytes.of(), "an empty payload"),
    NO_TEXT(Bytes.parse("ff8000"), "a payload that is no text"),
    HUGE(Bytes.of(new byte[Awkward.HUGE]), "a payload of " + Awkward.HUGE + " bytes");

    private final Bytes bytes;
    private final String description;

    Payload(Bytes bytes, String description) {
        this.bytes = bytes;
        this.description = description;
    }

    Bytes bytes() {
        return bytes;
    }

    String description() {
        return description;
    }
}
