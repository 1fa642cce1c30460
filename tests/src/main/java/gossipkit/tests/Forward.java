package gossipkit.tests;

/**
 * Keeps labs that were imported with release 1.2.0 compiling. Their generated stand-in class forwards every call here.
 * The grader replaces the stand-in with the submission, so it never runs this code.
 */
public final class Forward {

    private Forward() {}

    /** A {@link Subject.Maker} that receives the calls that a stand-in forwards. */
    @FunctionalInterface
    public interface Receiver {

        Object call(Object target, String signature, Object[] arguments) throws Throwable;
    }

    /**
     * Passes one call on to the subject, and rethrows what it throws, even a checked exception.
     *
     * @param target the stand-in object, also in a constructor; null in a static method
     * @param signature such as {@code put(java.lang.Object,int)}. In it, {@code new} is the name of a constructor, and
     *     {@code this} is the stand-in's own type
     */
    public static Object call(Class<?> standIn, Object target, String signature, Object[] arguments) {
        if (!(RunState.current().maker() instanceof Receiver receiver)) {
            throw new IllegalStateException(standIn.getSimpleName() + " is a stand-in: run its tests with kit grade");
        }
        try {
            return receiver.call(target, signature, arguments);
        } catch (Throwable thrown) {
            throw NamedSubject.<RuntimeException>unwrapped(thrown);
        }
    }
}
