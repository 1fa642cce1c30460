package gossipkit.grading.remote.client;

import gossipkit.grading.remote.host.CallName;
import gossipkit.grading.remote.host.HeldObjectCounter;
import gossipkit.grading.remote.host.ObjectMethods;
import gossipkit.grading.remote.host.fields.FieldWatch;
import gossipkit.grading.remote.wire.Codec;
import gossipkit.grading.remote.wire.Contract;
import gossipkit.grading.remote.wire.Contract.Operation;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import gossipkit.grading.remote.wire.Protocol;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** An object of a lab's class in another process. Its calls go there, and what they return or throw comes back. */
public final class RemoteObject implements InvocationHandler {

    private static final Codec INSTANT = Codec.of(Instant.class);
    private static final Codec LINES = Codec.of(FieldWatch.REQUEST.getGenericReturnType());
    private static final InstantSource NO_CLOCK = InstantSource.fixed(Instant.EPOCH);

    private final Place place;
    private final Contract contract;
    private final String name;
    private final InstantSource clock;
    private boolean shortcuts = true;
    private boolean viewAsked;
    private Result<Object> view;
    private long viewAsOf;
    private Object lastView;

    /**
     * Makes it.
     *
     * @param place where it is to live
     * @param contract what can be called on it
     * @param constructorCall for messages
     * @param arguments of the constructor
     */
    public RemoteObject(Place place, Contract contract, String constructorCall, Object... arguments) {
        this(Protocol.NEW, place, contract, constructorCall, arguments);
    }

    /** Makes one that sees sets and maps in the other order. */
    public static RemoteObject inOtherOrder(
            Place place, Contract contract, String constructorCall, Object... arguments) {
        return new RemoteObject(Protocol.NEW_IN_OTHER_ORDER, place, contract, constructorCall, arguments);
    }

    private RemoteObject(int call, Place place, Contract contract, String constructorCall, Object[] arguments) {
        this.place = place;
        this.contract = contract;
        this.name = CallName.nameOf(arguments);
        this.clock = Stream.of(arguments)
                .filter(InstantSource.class::isInstance)
                .map(InstantSource.class::cast)
                .findFirst()
                .orElse(NO_CLOCK);
        call(call, () -> constructorCall, request -> contract.writeNew(request, arguments), answer -> null);
    }

    /** From now on the view is fetched exactly when it is asked for, so that each call prints what it prints at home. */
    public RemoteObject callByCall() {
        shortcuts = false;
        return this;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) {
        if (ObjectMethods.have(method)) {
            return ObjectMethods.answer(proxy, name, method, arguments);
        }
        if (HeldObjectCounter.isAskedBy(method)) {
            return call(Protocol.FOOTPRINT, () -> "counting the objects", request -> {}, Decoder::i64);
        }
        if (method == FieldWatch.REQUEST) {
            return call(Protocol.CHANGED_FIELDS, () -> "reading the fields", request -> {}, LINES::read);
        }
        Operation operation = contract.operation(method);
        if (operation != contract.view() || !shortcuts) {
            return call(operation, arguments);
        }
        viewAsked = true;
        if (view == null || viewAsOf != time()) {
            view = new Result<>(call(operation, arguments), null);
            viewAsOf = time();
        }
        // Several invariants look at each view: as long as there was no call, there is nothing new to see.
        return view.orThrow();
    }

    /** With a call that returns a list of what is to be done, the view comes along if it was asked for since the last. */
    private Object call(Operation operation, Object[] arguments) {
        boolean withView = viewAsked && operation.collection() != null && operation != contract.view();
        viewAsked &= !withView;
        return call(
                Protocol.FIRST_METHOD + operation.number(),
                () -> CallName.of(operation.method(), arguments),
                withView,
                request -> {
                    for (int i = 0; i < operation.arguments().length; i++) {
                        operation.arguments()[i].write(request, arguments[i]);
                    }
                },
                answer -> result(
                        operation,
                        operation.result() == null ? null : operation.result().read(answer),
                        answer));
    }

    private Object viewThatCameAlong(Decoder answer) throws IOException {
        boolean same = answer.bool();
        if (!same) {
            lastView = contract.view().result().read(answer);
        }
        return result(contract.view(), lastView, answer);
    }

    private Object result(Operation operation, Object value, Decoder answer) throws IOException {
        if (operation.collection() == null || value == null) {
            return value;
        }
        if (value instanceof Optional<?> optional) {
            return optional.isEmpty() ? optional : Optional.of(live(operation, answer, optional.get()));
        }
        return live(operation, answer, value);
    }

    private Object live(Operation operation, Decoder answer, Object elements) throws IOException {
        return LiveCollection.of(this, operation.collection(), answer.i32(), elements);
    }

    /** What a collection that was returned earlier holds now, or that much if it was returned too long ago. */
    Object readAgain(Codec collection, int number, Object otherwise) {
        return call(
                Protocol.READ_AGAIN,
                () -> "reading again what was returned earlier",
                request -> request.i32(number),
                answer -> answer.bool() ? collection.read(answer) : otherwise);
    }

    /** Empties a collection that was returned earlier. */
    void clear(int number) {
        call(
                Protocol.CLEAR,
                () -> "changing what was returned earlier",
                request -> request.i32(number),
                answer -> null);
    }

    /** How many calls there have been, on any object: so long, nothing that was returned has changed. */
    long time() {
        return place.pipe().exchanges();
    }

    private <T> T call(int call, Supplier<String> text, Consumer<Encoder> arguments, Decoder.Reader<T> value) {
        return call(call, text, false, arguments, value);
    }

    private <T> T call(
            int call, Supplier<String> text, boolean withView, Consumer<Encoder> arguments, Decoder.Reader<T> value) {
        Encoder request = place.pipe().request();
        int start = request.position();
        request.u8(call);
        request.i32(place.number());
        INSTANT.write(request, clock.instant());
        request.bool(withView);
        arguments.accept(request);
        Supplier<String> whole = () -> text.get() + " of " + name;
        return place.pipe()
                .exchange(whole, answer -> {
                    // A second run compares the recorded answers, and a verdict must not depend on the fields.
                    if (call != Protocol.CHANGED_FIELDS) {
                        place.recording().add(text, request, start, answer);
                    }
                    Result<T> result = Result.of(answer, contract, whole, value);
                    if (withView) {
                        view = Result.of(
                                answer,
                                contract,
                                () -> contract.view().method().getName() + "() of " + name,
                                this::viewThatCameAlong);
                        viewAsOf = time();
                    }
                    if (result.wasStopped() || withView && view.wasStopped()) {
                        place.recording().endBeforeStoppedCall();
                    }
                    return result;
                })
                .orThrow();
    }
}
