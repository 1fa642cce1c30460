package gossipkit.grading.core.engine;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.remote.host.CallName;
import gossipkit.grading.remote.host.HeldObjectCounter;
import gossipkit.grading.remote.wire.Codec;
import gossipkit.grading.remote.wire.Contract;
import gossipkit.grading.remote.wire.Contract.Operation;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import gossipkit.grading.remote.wire.Protocol;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** A member's constructor arguments and first calls, recorded so that {@link HashOrderReplay} can repeat them. */
public final class RecordedMember {

    private static final int CALLS_MAX = 200;

    private final CheckInfo check;
    private final Contract contract;
    /** How many more calls the members of its check may keep. */
    private final AtomicInteger callsLeft;

    private final Object[] arguments;
    private final InstantSource clock;
    private final Instant createdAt;
    private final List<Call> calls = new ArrayList<>();

    /** One call, with copies of its arguments. */
    record Call(Operation operation, Object[] arguments, Instant at) {

        /** Repeats this call on the member. The result is a copy that later calls cannot change. */
        Object on(InvocationHandler member) throws Throwable {
            Object result = member.invoke(null, operation.method(), copies(operation, arguments));
            return operation.result() == null ? null : copy(operation.result(), result);
        }

        String name() {
            return CallName.of(operation.method(), arguments);
        }
    }

    /** Of a random generator only one number is stored, since {@link Instances#make} uses it only for a seed. */
    RecordedMember(CheckInfo check, Contract contract, AtomicInteger callsLeft, Object[] arguments) {
        this.check = check;
        this.contract = contract;
        this.callsLeft = callsLeft;
        this.arguments = Stream.of(arguments).map(RecordedMember::repeatable).toArray();
        this.clock = clockAmong(arguments);
        this.createdAt = clock.instant();
        callsLeft.decrementAndGet();
    }

    public static InstantSource clockAmong(Object[] arguments) {
        return Stream.of(arguments)
                .filter(InstantSource.class::isInstance)
                .map(InstantSource.class::cast)
                .findFirst()
                .orElse(InstantSource.fixed(Instant.EPOCH));
    }

    /** Replaces a random generator with one that always returns the same number. Other arguments stay. */
    public static Object repeatable(Object argument) {
        if (argument instanceof RandomGenerator random) {
            long seed = random.nextLong();
            return (RandomGenerator) () -> seed;
        }
        return argument;
    }

    /** Creates the member, wrapped so that its calls are recorded. */
    InvocationHandler make(Instances instances) throws Throwable {
        InvocationHandler member = instances.make(arguments);
        return (proxy, method, given) -> {
            recordCall(method, given);
            return member.invoke(proxy, method, given);
        };
    }

    private void recordCall(Method method, Object[] given) {
        if (calls.size() < CALLS_MAX && callsLeft.get() > 0 && !HeldObjectCounter.isAskedBy(method)) {
            Operation operation = contract.operation(method);
            calls.add(new Call(operation, copies(operation, given), clock.instant()));
            callsLeft.decrementAndGet();
        }
    }

    CheckInfo check() {
        return check;
    }

    String name() {
        return CallName.nameOf(arguments);
    }

    Instant createdAt() {
        return createdAt;
    }

    List<Call> calls() {
        return calls;
    }

    Object[] arguments(InstantSource otherClock) {
        return Stream.of(arguments)
                .map(argument -> argument instanceof InstantSource ? otherClock : argument)
                .toArray();
    }

    private static Object[] copies(Operation operation, Object[] arguments) {
        Object[] copies = new Object[operation.arguments().length];
        for (int i = 0; i < copies.length; i++) {
            copies[i] = copy(operation.arguments()[i], arguments[i]);
        }
        return copies;
    }

    private static Object copy(Codec codec, Object value) {
        Encoder bytes = new Encoder(Protocol.FRAME_BYTES_MAX);
        int start = bytes.position();
        codec.write(bytes, value);
        try {
            return codec.read(new Decoder(bytes.bytesSince(start)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
