package gossipkit.grading.core.sandbox;

import gossipkit.grading.remote.client.SubjectThrew;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Lists;
import gossipkit.grading.remote.wire.Protocol;
import java.io.IOException;

/**
 * The last status that a sandboxed process sent about a call of the submission that has not returned.
 *
 * @param waits whether the call waits instead of computing
 * @param place such as {@code " at Counter.java:12"}; empty if no line of the submission is known
 */
record StuckCall(boolean waits, String place) {

    static final StuckCall UNKNOWN = new StuckCall(false, "");

    /** @param kind the first byte of the frame */
    static StuckCall read(int kind, Decoder frame) throws IOException {
        if (kind != Protocol.STUCK && kind != Protocol.WAITING) {
            throw new IOException("no kind of answer");
        }
        StackTraceElement line = Lists.nullable(frame, SubjectThrew::frame);
        return new StuckCall(
                kind == Protocol.WAITING, line == null ? "" : " at " + line.getFileName() + ":" + line.getLineNumber());
    }
}
