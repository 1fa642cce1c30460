package gossipkit.tests;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The implementation under test, and what the last run of it looked like. One at a time in a JVM: jqwik cannot run
 * concurrently in one JVM either.
 */
public final class Subject {

    /**
     * The system property that names the classes of the implementation, with commas between them, for whoever runs the
     * checks without a grader: an editor, or Maven. {@code PACKAGE.*} names all public classes in and below a package.
     */
    public static final String PROPERTY = "gossipkit.subject";

    private static long rehearsals;

    private Subject() {}

    /** Makes objects of the implementation under test. */
    @FunctionalInterface
    public interface Maker {

        /**
         * Makes one.
         *
         * @param type the interface of the lab that it is to implement
         * @param arguments what the constructor of the lab takes
         */
        Object make(Class<?> type, Object... arguments);

        /** Whether it sees to the {@link Copies} of arguments itself. */
        default boolean copiesArguments() {
            return false;
        }

        /** False if learners are held to the first page of the instructions, and so do not know the detailed rules. */
        default boolean knowsDetailedRules() {
            return true;
        }

        /** The runs that were played on this implementation with this seed. It is asked each time it is bound. */
        default SharedRuns sharedRuns() {
            return new SharedRuns();
        }
    }

    /**
     * From now on the checks are about that implementation.
     *
     * @param newSeed rules everything that the checks choose at random
     */
    public static void bind(Maker maker, long newSeed) {
        RunState.begin(maker, newSeed);
    }

    /**
     * Makes an object of the implementation under test: the one that is bound, or else the one that {@link #PROPERTY}
     * names. It gets a copy of each argument, here and in every call.
     *
     * @param type the interface of the lab that it is to implement
     * @param arguments what the constructor of the lab takes
     * @throws IllegalStateException if none is bound, and none named that could be used
     */
    public static <T> T make(Class<T> type, Object... arguments) {
        Maker bound = RunState.current().requireMaker();
        T object = bound.copiesArguments()
                ? type.cast(bound.make(type, arguments))
                : Copies.passedTo(type.cast(bound.make(type, Copies.ofAll(arguments))), type);
        return CarelessCaller.inFrontOf(object, type);
    }

    /** Only the grader's maker copies arguments itself. */
    static boolean isInGrader() {
        Maker bound = RunState.current().maker();
        return bound != null && bound.copiesArguments();
    }

    /** Whether a failure may be explained by the lab's model, which demands more than the first page does. */
    @API(status = API.Status.INTERNAL)
    public static boolean knowsDetailedRules() {
        return RunState.current().requireMaker().knowsDetailedRules();
    }

    /** The seed of the grade. Nothing is drawn from it directly: see {@link #seedFor}. */
    public static long seed() {
        return RunState.current().seed();
    }

    /**
     * The seed for one purpose. A member can compute the seed of its own random stream from the numbers that it draws,
     * and print it. So this cannot be reversed: no such number leads back to the seed of the grade, or to another
     * purpose's.
     *
     * @param purpose what it is for, different from all others
     */
    public static long seedFor(String purpose) {
        try {
            byte[] text = (seed() + " " + purpose).getBytes(StandardCharsets.UTF_8);
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(text))
                    .getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    /** A check that has more to tell than its calls says which run it begins. */
    public static void began(Run run) {
        RunState.current().began(run);
    }

    /** The run that began last, if any has since {@link #bind}. */
    public static Optional<Run> lastRun() {
        return RunState.current().lastRun();
    }

    /** A history was played without failing the check. If more objects are made, a report leaves out its calls. */
    @API(status = API.Status.INTERNAL)
    public static void rehearsed() {
        rehearsals++;
    }

    /** How often that has happened in this JVM. */
    public static long rehearsals() {
        return rehearsals;
    }
}
