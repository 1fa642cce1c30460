package gossipkit.grading.remote.sequence;

import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.host.Steps;
import java.io.OutputStream;

/** Stops a call of a {@link Sequence} that prints too much. A printing loop would take seconds to use up its steps. */
public final class OutputLimit extends OutputStream {

    private long bytesLeft = Long.MAX_VALUE;

    /** Sets the limit for the next call, which may print any amount if its output is not asserted. */
    public void begin(Statement expected) {
        bytesLeft = expected.printed().kind() == Term.Kind.ANY ? Long.MAX_VALUE : Limits.PRINTED_BYTES;
    }

    /** Lifts the limit, and returns whether the call has exceeded it. */
    public boolean end() {
        boolean exceeded = bytesLeft < 0;
        bytesLeft = Long.MAX_VALUE;
        return exceeded;
    }

    @Override
    public void write(int next) {
        if (--bytesLeft == -1) {
            Steps.spendAll();
        }
    }
}
