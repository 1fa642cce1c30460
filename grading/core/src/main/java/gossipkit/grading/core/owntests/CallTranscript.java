package gossipkit.grading.core.owntests;

import gossipkit.grading.core.sandbox.TestProcess.Answers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * The calls and answers of one run of a learner's test. If another implementation gives the same answers, the test
 * would have the same result there, and need not run on it.
 */
final class CallTranscript {

    /** A longer transcript is not kept: the test then runs on every implementation. */
    private static final long BYTES_MAX = 32 << 20;

    /** A call begins with its kind and the called object's number. The hash skips the number: it depends on the GC. */
    private static final int HEADER_BYTES = 1 + Integer.BYTES;

    private record Exchange(byte[] call, byte[] answer) {}

    private final List<Exchange> exchanges = new ArrayList<>();
    private final CRC32 answersChecksum = new CRC32();
    private final CRC32 callsChecksum = new CRC32();
    private long bytes;

    Answers recording(Answers answers) {
        return call -> {
            Optional<byte[]> answer = answers.to(call);
            answer.ifPresent(given -> add(new Exchange(call, given)));
            return answer;
        };
    }

    private void add(Exchange exchange) {
        answersChecksum.update(exchange.answer());
        callsChecksum.update(exchange.call()[0]);
        callsChecksum.update(exchange.call(), HEADER_BYTES, exchange.call().length - HEADER_BYTES);
        bytes += exchange.call().length + exchange.answer().length;
        if (isComplete()) {
            exchanges.add(exchange);
        } else {
            exchanges.clear();
        }
    }

    /** Whether another run has got different answers, even if a transcript was too long to keep. */
    boolean differsFrom(CallTranscript other) {
        return answersChecksum.getValue() != other.answersChecksum.getValue();
    }

    /** Equal for runs that call the same methods with the same arguments. */
    long callHash() {
        return callsChecksum.getValue();
    }

    private boolean isComplete() {
        return bytes <= BYTES_MAX;
    }

    /** Whether another implementation is known to answer all calls in the same way. */
    boolean isRepeatedBy(Answers other) {
        try {
            for (Exchange exchange : exchanges) {
                if (!Arrays.equals(other.to(exchange.call()).orElse(null), exchange.answer())) {
                    return false;
                }
            }
            return isComplete();
        } catch (IOException e) {
            throw new IllegalStateException("the first implementation could read these calls", e);
        }
    }
}
