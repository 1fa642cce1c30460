package gossipkit.grading.remote.objects;

import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The side of a test: the stand-in of the class under test hands its calls to this. */
public final class ObjectClient extends Peer {

    private final Port port;
    private final Observer observer;
    private String underWay = "";
    private int depth;
    private Throwable broken;

    /** Is told of each call that the test makes. */
    @FunctionalInterface
    public interface Observer {

        /** Wants to know nothing. */
        Observer NONE = (target, method, arguments) -> (result, thrown) -> {};

        /**
         * A call begins.
         *
         * @param target null for a static method
         * @param method its name, or {@code new}
         * @return is told of its end: the result, or no value if there is none; and what it threw, or null
         */
        BiConsumer<Object[], Throwable> begins(Object target, String method, Object[] arguments);
    }

    /**
     * @param vocabulary any type of the lab's vocabulary
     * @param standIn the class that tests use in place of the class under test
     */
    public ObjectClient(Class<?> vocabulary, Class<?> standIn, Port port, Observer observer) {
        super(vocabulary, standIn, 1);
        this.port = port;
        this.observer = observer;
    }

    /**
     * How a stand-in names a method in {@link #call}.
     *
     * @param name {@code new} for a constructor
     * @param own the class that has it
     * @param moved gives the full name that a top-level type has in the lab
     */
    public static String signature(String name, Class<?>[] parameters, Class<?> own, UnaryOperator<String> moved) {
        return Pattern.compile("(?<=[(,])[^(,)$\\[]+")
                .matcher(new KnownTypes(own, own).signature(name, parameters))
                .replaceAll(type -> Matcher.quoteReplacement(moved.apply(type.group())));
    }

    /**
     * Makes a call of the stand-in on the real class, and throws what that throws.
     *
     * @param target the stand-in object, also in a constructor; null in a static method
     */
    public Object call(Object target, String signature, Object[] arguments) throws Throwable {
        Object[] result = forward(target, signature, arguments);
        return result.length == 0 ? null : result[0];
    }

    /** Whether that object stands for one on the other side. */
    public synchronized boolean isRemote(Object object) {
        ObjectTable.Entry entry = table.find(object);
        return entry != null && entry.remote;
    }

    /** A try of a property begins. */
    public synchronized void mark() {
        table.mark();
        read(send(messages.write(Message.Kind.MARK)));
    }

    /** That try has ended, and the objects that it made may go. */
    public synchronized void release() {
        read(send(messages.write(Message.Kind.RELEASE)));
        table.release();
    }

    /** A test may have several threads. Their calls take turns. */
    @Override
    synchronized Object[] forward(Object target, String signature, Object[] arguments) throws Throwable {
        String name = signature.substring(0, signature.indexOf('('));
        boolean isNew = name.equals(Methods.CONSTRUCTOR);
        if (target != null && !isNew && !isRemote(target)) {
            throw new CannotCross("an object that was made in one try of a property is used in another");
        }
        BiConsumer<Object[], Throwable> ended = depth == 0 ? observer.begins(target, name, arguments) : null;
        if (depth == 0) {
            underWay = (isNew ? "new " + types.own().getSimpleName() : name) + (arguments.length == 0 ? "()" : "(...)");
        }
        Object[] result = Shape.NO_PARTS;
        Throwable thrown = null;
        depth++;
        try {
            result = isNew
                    ? request(
                            Message.Kind.NEW,
                            table.add(table.nextNumber(), target, null, true).number,
                            signature,
                            arguments)
                    : request(Message.Kind.CALL, target, signature, arguments);
        } catch (Throwable any) {
            thrown = any;
        }
        if (--depth == 0) {
            table.endCall();
            ended.accept(result, thrown);
        }
        if (thrown != null) {
            throw thrown;
        }
        return result;
    }

    /** If the port fails during a callback, the two sides no longer agree on which call is under way. */
    @Override
    byte[] send(byte[] message) {
        if (broken instanceof Error error) {
            throw error;
        } else if (broken != null) {
            throw (RuntimeException) broken;
        }
        try {
            return port.exchange(underWay, message);
        } catch (RuntimeException | Error e) {
            broken = depth > 1 ? e : null;
            throw e;
        }
    }
}
