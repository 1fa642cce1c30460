package gossipkit.tests.purity;

import java.time.InstantSource;
import java.util.List;
import java.util.random.RandomGenerator;

/** What an implementation must not do, why, and what to do instead. */
public enum Category {
    THREADS(
            "your code must not start threads or wait",
            "It gets one call at a time: do the work in that call, with a loop or stream()"),
    SOCKETS("your code must not use the network", "Remove this code: the caller passes on what your methods return"),
    FILES("your code must not use files", "Keep data in fields, and print with System.out"),
    PROCESSES("your code must not start or inspect processes", "Remove this code"),
    REFLECTION(
            "your code must not inspect or load classes",
            "Call methods and use fields directly, and test types with instanceof"),
    SERIALIZATION(
            "object streams inspect and load classes",
            "Write each field with a DataOutputStream, and copy objects with a constructor"),
    EXIT("your code must not control or inspect the JVM", "Remove this code, or throw an exception to stop a call"),
    WALL_CLOCK("the real time differs from run to run", "This lab needs no time: remove this code, or count the calls"),
    RANDOMNESS(
            "random numbers without a seed differ from run to run",
            "This lab needs no random numbers: remove this code, or use a counter"),
    STATIC_STATE("it changes a part of the JVM that other code shares", "Remove this call"),
    GARBAGE_COLLECTION(
            "the garbage collector works differently in each run",
            "Remove this code, keep objects in ordinary fields and collections, and drop old ones yourself"),
    LOGGING(
            "the grader's loggers only print to the console, and do not support this",
            "Remove this code: methods such as info and log work without it"),
    NATIVE(
            "your code must not use native code or native memory",
            "Use plain Java, such as a byte array or ByteBuffer.allocate"),
    OTHER("this part of the JDK is not allowed", "Remove this code");

    private final String because;
    private final String instead;

    Category(String because, String instead) {
        this.because = because;
        this.instead = instead;
    }

    /** Why it is usually forbidden, as the end of a sentence. */
    String because() {
        return because;
    }

    /**
     * What to do instead, as a sentence without its full stop.
     *
     * @param constructor the parameters of the lab's constructor
     */
    String instead(List<Class<?>> constructor) {
        if (this == WALL_CLOCK && constructor.contains(InstantSource.class)) {
            return "Call instant() or millis() on the InstantSource that your constructor gets";
        }
        if (this == RANDOMNESS && constructor.contains(RandomGenerator.class)) {
            return "Use the RandomGenerator that your constructor gets. Where you need a Random, as in"
                    + " Collections.shuffle(list, ...), write new Random(random.nextLong())";
        }
        return instead;
    }

    /** What to write instead in a learner's test, without a full stop. */
    String insteadInTests() {
        return switch (this) {
            case THREADS -> "Make the calls one after another";
            case FILES, SERIALIZATION -> "Put the data into the test itself";
            case REFLECTION -> "Call constructors and methods directly";
            case WALL_CLOCK -> "Use an Instant that you choose";
            case RANDOMNESS -> "Use new Random(42), or a parameter with @ForAll";
            case STATIC_STATE, LOGGING, GARBAGE_COLLECTION -> instead;
            default -> "Remove it, or see exercise/docs/TESTS.md for what works";
        };
    }

    /** What to do instead in an imported lab, which may have threads in its tests, a clock and files. */
    String insteadInImports() {
        return switch (this) {
            case THREADS -> "Do the work in the call itself";
            case SOCKETS, FILES, WALL_CLOCK, RANDOMNESS -> "Take what you need as an argument, and return the result";
            default -> instead;
        };
    }
}
