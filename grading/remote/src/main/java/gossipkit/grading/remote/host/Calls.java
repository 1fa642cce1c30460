package gossipkit.grading.remote.host;

import gossipkit.grading.remote.host.fields.FieldWatch;
import gossipkit.grading.remote.wire.Codec;
import gossipkit.grading.remote.wire.Contract;
import gossipkit.grading.remote.wire.Contract.Operation;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import gossipkit.grading.remote.wire.Protocol;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The objects of the submission, and the calls on them. */
final class Calls {

    private static final MethodType ANY_CONSTRUCTOR = MethodType.methodType(Object.class, Object[].class);
    private static final MethodType ANY_METHOD = MethodType.methodType(Object.class, Object.class, Object[].class);
    private static final Object[] NO_ARGUMENTS = {};
    private static final Codec INSTANT = Codec.of(Instant.class);
    private static final Codec LINES = Codec.of(FieldWatch.REQUEST.getGenericReturnType());

    private final Contract contract;
    private final MethodHandle constructor;
    private final List<MethodHandle> methods;
    private final SubmissionLoader submission;
    private final HostWrapper wrapper;
    private final InstantSource clock = this::now;
    private final Map<Integer, Hosted> objects = new HashMap<>();
    private Instant now = Instant.EPOCH;
    private long steps;

    /** A call that is ready to be made, and the writing of what it returns. */
    @FunctionalInterface
    private interface Ready {
        void makeAndWrite(Encoder to) throws Throwable;
    }

    /**
     * @param type the submission's class
     * @param contract what can be called on it
     * @throws ReflectiveOperationException if it does not keep to the contract
     */
    Calls(Class<?> type, Contract contract, SubmissionLoader submission, HostWrapper wrapper)
            throws ReflectiveOperationException {
        MethodHandles.Lookup lookup = MethodHandles.publicLookup();
        this.contract = contract;
        this.submission = submission;
        this.wrapper = wrapper;
        this.constructor = lookup.findConstructor(type, MethodType.methodType(void.class, contract.constructor()))
                .asSpreader(Object[].class, contract.constructor().size())
                .asType(ANY_CONSTRUCTOR);
        this.methods = new ArrayList<>();
        for (Operation operation : contract.operations()) {
            methods.add(lookup.unreflect(operation.method())
                    .asSpreader(Object[].class, operation.arguments().length)
                    .asType(ANY_METHOD));
        }
    }

    private Instant now() {
        return now;
    }

    /** Makes the next call and writes its result: whatever the submission does, there is one. */
    void next(Decoder request, Encoder answer) throws IOException {
        int call = request.u8();
        if (call == Protocol.END_RUN) {

            endRun();
            return;
        }
        if (call == Protocol.CUT_SHORT) {
            Steps.cutShort(request.bool());
            return;
        }
        if (call == Protocol.FORGET_LOOPS) {
            submission.endlessLoops().forget();
            return;
        }
        int number = request.i32();
        if (call == Protocol.TURN) {
            Branches.turn(number);
            return;
        }
        now = (Instant) INSTANT.read(request);
        boolean withView = request.bool();
        boolean otherOrder = call == Protocol.NEW_IN_OTHER_ORDER;
        result(
                answer,
                call == Protocol.NEW || otherOrder
                        ? created(number, otherOrder, request)
                        : read(call, objects.get(number), request));
        if (withView) {
            Hosted object = objects.get(number);
            MethodHandle view = methods.get(contract.view().number());
            result(
                    answer,
                    to -> object.writeView(
                            to, contract.view(), (Object) view.invokeExact(object.itself(), NO_ARGUMENTS)));
        }
    }

    /** Forgets all members. */
    void endRun() {
        objects.clear();
    }

    private void result(Encoder answer, Ready call) {
        int start = answer.position();
        answer.u8(Protocol.RETURNED);
        EndlessCall endless = null;
        Steps.begin();
        try {
            call.makeAndWrite(answer);
        } catch (Throwable any) {
            Throwable thrown = wrapper.shown(any);
            endless = EndlessCall.in(thrown);
            answer.cutTo(start);
            answer.u8(Protocol.THREW);
            ThrownText.write(answer, thrown, submission);
        }
        steps += Steps.end();
        // A call can interrupt this thread through a PrintStream, and the next member would see that.
        Thread.interrupted();
        // It may have caught what stopped it, and returned.
        endless = Steps.spent() != null ? Steps.spent() : endless;
        if (endless != null) {
            answer.cutTo(start);
            answer.u8(Protocol.ENDLESS);
            answer.text(endless.getMessage());
        }
    }

    /** How many steps the calls took since this was last asked. */
    long takeSteps() {
        long taken = steps;
        steps = 0;
        return taken;
    }

    /** Reads the arguments before the call is made: a broken frame is not the submission's doing. */
    private Ready created(int number, boolean otherOrder, Decoder from) throws IOException {
        Object[] arguments = contract.readNew(from, clock);
        Statics statics = submission.newMember(otherOrder);
        statics.enter();

        return to -> objects.put(number, new Hosted(wrapper.create(contract, this::construct, arguments), statics));
    }

    private Object construct(Object[] arguments) throws Throwable {
        Coverage.beginCall();
        try {
            return (Object) constructor.invokeExact(arguments);
        } finally {
            Coverage.endCall();
        }
    }

    private static Object invoke(MethodHandle method, Hosted object, Object[] arguments) throws Throwable {
        Coverage.beginCall();
        try {
            return (Object) method.invokeExact(object.itself(), arguments);
        } finally {
            Coverage.endCall();
        }
    }

    private Ready read(int call, Hosted object, Decoder from) throws IOException {
        if (object != null) {
            object.statics().enter();
        }
        if (call == Protocol.FOOTPRINT) {
            return to -> to.i64(object.statics().footprintOf(object.itself()));
        }
        if (call == Protocol.CHANGED_FIELDS) {
            return to -> LINES.write(to, object.statics().changedFieldsOf(object.itself()));
        }
        if (call < Protocol.FIRST_METHOD) {
            int collection = from.i32();
            return call == Protocol.CLEAR ? to -> object.clear(collection) : to -> object.readAgain(to, collection);
        }
        Operation operation = contract.operations().get(call - Protocol.FIRST_METHOD);
        Object[] arguments = new Object[operation.arguments().length];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = operation.arguments()[i].read(from);
        }
        MethodHandle method = methods.get(operation.number());
        return to -> object.write(to, operation, invoke(method, object, arguments));
    }
}
