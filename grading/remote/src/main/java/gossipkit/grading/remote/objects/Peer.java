package gossipkit.grading.remote.objects;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One side of a conversation: it calls objects of the other side, and serves that side's calls while it waits. */
abstract class Peer {

    /** These only walk through a collection, so a proxy runs them itself: a stream must not move to the other side. */
    private static final Set<String> LOCAL_DEFAULTS =
            Set.of("stream", "parallelStream", "spliterator", "forEach", "forEachRemaining");

    final KnownTypes types;
    final ExceptionShapes exceptions;
    final ObjectTable table;
    final Messages messages;
    private final Methods methods;

    Peer(Class<?> vocabulary, Class<?> own, int sign) {
        this.types = new KnownTypes(vocabulary, own);
        this.exceptions = new ExceptionShapes(types);
        this.table = new ObjectTable(sign);
        this.messages = new Messages(types, exceptions, table, this::onProxy);
        this.methods = new Methods(types);
    }

    /** Sends a message, and returns the next of the other side. */
    abstract byte[] send(byte[] message);

    /** Calls a method of the object that a proxy or a stand-in stands for. It returns the result, or no value. */
    Object[] forward(Object target, String signature, Object[] arguments) throws Throwable {
        return request(Message.Kind.CALL, target, signature, arguments);
    }

    final Object[] request(Message.Kind kind, Object target, String signature, Object[] arguments) throws Throwable {
        Object[] values = new Object[arguments.length + 2];
        values[0] = target;
        // The characters only: the signature needs no identity.
        values[1] = ByteBuffer.wrap(signature.getBytes(StandardCharsets.UTF_8));
        System.arraycopy(arguments, 0, values, 2, arguments.length);
        Message answer = read(send(messages.write(kind, values)));
        while (answer.kind() == Message.Kind.CALL) {
            answer = read(send(serve(answer)));
        }
        return switch (answer.kind()) {
            case RETURNED -> answer.values();
            case REFUSED -> throw new CannotCross((String) answer.values()[0]);
            default -> throw answer.thrown();
        };
    }

    final Message read(byte[] message) {
        try {
            return messages.read(message);
        } catch (IOException e) {
            throw new IllegalStateException("a value cannot be read: " + e.getMessage());
        }
    }

    /** Makes the call that a message asks for, and returns the answer. An error ends the run, and so is thrown. */
    final byte[] serve(Message call) {
        try {
            Message answer = answerTo(call);
            return messages.write(answer.kind(), answer.values());
        } catch (CannotCross refused) {
            return messages.write(Message.Kind.REFUSED, refused.getMessage());
        }
    }

    private Message answerTo(Message call) {
        try {
            return new Message(Message.Kind.RETURNED, resultOf(call));
        } catch (AssertionError failed) {
            return new Message(Message.Kind.THREW, Shape.parts(failed));
        } catch (CannotCross | Error endsTheRun) {
            throw endsTheRun;
        } catch (Throwable thrown) {
            return new Message(Message.Kind.THREW, Shape.parts(thrown));
        }
    }

    private Object[] resultOf(Message call) throws Throwable {
        Object target = call.values()[0];
        String signature = new String(((ByteBuffer) call.values()[1]).array(), StandardCharsets.UTF_8);
        Object[] arguments = Arrays.copyOfRange(call.values(), 2, call.values().length);
        if (call.kind() == Message.Kind.NEW) {
            table.add((Integer) target, methods.call(null, signature, arguments)[0], null, false);
            return Shape.NO_PARTS;
        }
        ObjectTable.Entry entry = table.find(target);
        if (target == null ? table.isOfTests() : entry == null || entry.shape != null || entry.remote) {
            throw new IllegalStateException("a call on an object that was not handed over");
        }
        return switch (signature) {
            case "hashCode()" -> Shape.parts(inherits(target, "hashCode") ? entry.number : target.hashCode());
            case "toString()" ->
                Shape.parts(
                        inherits(target, "toString") ? "an object" : ExceptionShapes.withoutPackage(target.toString()));
            default -> methods.call(target, signature, arguments);
        };
    }

    /** Whether the JVM would answer, and so differently in each run. */
    private static boolean inherits(Object object, String method) throws NoSuchMethodException {
        Class<?> declarer = object.getClass().getMethod(method).getDeclaringClass();
        return declarer == Object.class || declarer == Enum.class && method.equals("hashCode");
    }

    private Object onProxy(Object proxy, Method method, Object[] given) throws Throwable {
        Object[] arguments = given == null ? Shape.NO_PARTS : given;
        if (method.isDefault()
                && method.getDeclaringClass().getClassLoader() == null
                && LOCAL_DEFAULTS.contains(method.getName())) {
            return InvocationHandler.invokeDefault(proxy, method, arguments);
        }
        // A list must not be able to claim that it equals everything.
        if (method.getName().equals("equals")
                && (proxy instanceof List || proxy instanceof Set || proxy instanceof Map)) {
            return proxy == arguments[0] || copyOf(proxy).equals(arguments[0]);
        }
        Object[] result = forward(proxy, types.signature(method.getName(), method.getParameterTypes()), arguments);
        return result.length == 0 ? null : result[0];
    }

    private static Object copyOf(Object collection) {
        if (collection instanceof Map<?, ?> map) {
            return new LinkedHashMap<>(map);
        }
        return collection instanceof Set<?> set ? new LinkedHashSet<>(set) : new ArrayList<>((List<?>) collection);
    }
}
