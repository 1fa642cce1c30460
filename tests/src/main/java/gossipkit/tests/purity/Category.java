package gossipkit.tests.purity;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** What an implementation must not do, why, and what to do instead. */
public enum Category {
    THREADS(
            "your class must not start threads or wait",
            "It gets one call at a time: do the work in that call, with a loop or stream()"),
    SOCKETS("your class must not use the network", "Remove this code: the caller passes on what your methods return"),
    FILES("your class must not use files or standard input", "Keep data in fields, and print with System.out"),
    PROCESSES("your class must not start or inspect processes", "Remove this code"),
    REFLECTION(
            "your class must not inspect or load classes",
            "Call methods and use fields directly, and test types with instanceof"),
    SERIALIZATION(
            "object streams inspect and load classes",
            "Write each field with a DataOutputStream, and copy objects with a constructor"),
    EXIT("your class must not control or inspect the JVM", "Remove this code, or throw an exception to stop a call"),
    WALL_CLOCK("the real time differs from run to run", "This lab needs no time: remove this code, or count the calls"),
    RANDOMNESS(
            "random numbers without a seed differ from run to run",
            "This lab needs no random numbers: remove this code, or use a counter"),
    STATIC_STATE("all members would share this part of the JVM", "Remove this call"),
    GARBAGE_COLLECTION(
            "the garbage collector works differently in each run",
            "Remove this code, keep objects in ordinary fields and collections, and drop old ones yourself"),
    LOGGING("a logger may only print to the console", "Remove this code: methods such as info and log work without it"),
    NATIVE(
            "your class must not use native code, native memory or the internals of the JDK",
            "Use plain Java, such as a byte array or ByteBuffer.allocate"),
    OTHER("this part of the JDK is not allowed", "Remove this code");

    /** Where types that are not allowed belong. The first match counts. */
    private static final List<Map.Entry<Category, Pattern>> TYPES = List.of(
            type(
                    RANDOMNESS,
                    "java\\.util\\.concurrent\\.(ThreadLocalRandom|ConcurrentSkipList.*)"
                            + "|java\\.security\\.SecureRandom|java\\.util\\.random\\..*"),
            type(
                    THREADS,
                    "java\\.lang\\.(Inheritable)?Thread.*|java\\.util\\.concurrent\\..*|java\\.util\\.Timer.*"
                            + "|java\\.io\\.Piped.*|java\\.lang\\.ScopedValue.*"),
            type(
                    SOCKETS,
                    "javax?\\.net\\..*|java\\.rmi\\..*"
                            + "|java\\.nio\\.channels\\..*(Socket|Datagram|Network|Multicast|Select).*"),
            type(SERIALIZATION, "java\\.io\\.(Object|Externalizable).*"),
            type(
                    NATIVE,
                    "(sun|jdk|com\\.sun)\\..*|java\\.lang\\.foreign\\..*|java\\.util\\.zip\\.(GZIP|Deflater|Inflater).*"),
            type(FILES, "java\\.n?io\\..*|java\\.util\\.(zip|jar|prefs)\\..*|java\\.util\\..*ResourceBundle.*"),
            type(LOGGING, "java\\.util\\.logging\\..*"),
            type(GARBAGE_COLLECTION, "java\\.lang\\.ref\\..*|java\\.util\\.WeakHashMap"),
            type(PROCESSES, "java\\.lang\\.Process.*"),
            type(EXIT, "java\\.lang\\.Runtime(\\$.*)?|java\\.lang\\.management\\..*"),
            type(
                    REFLECTION,
                    "java\\.lang\\.(reflect|invoke|module|instrument|classfile)\\..*"
                            + "|java\\.lang\\.(Class|Module|Package|StackWalker).*|java\\.util\\.ServiceLoader.*"),
            type(WALL_CLOCK, "java\\.util\\.(Date|Calendar|GregorianCalendar)"));

    private final String because;
    private final String instead;

    Category(String because, String instead) {
        this.because = because;
        this.instead = instead;
    }

    /** Why it is forbidden, as the end of a sentence. */
    public String because() {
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

    /** Why a learner's test must not do it, and what to write instead; without a full stop. */
    String inTests() {
        return switch (this) {
            case THREADS -> "a graded test must not use threads. Make the calls one after another";
            case FILES, SERIALIZATION -> "a graded test must not use files. Put the data into the test itself";
            case REFLECTION -> "a graded test must not inspect classes. Call constructors and methods directly";
            case WALL_CLOCK -> "a graded test must not read the real time. Use an Instant that you choose";
            case RANDOMNESS ->
                "a graded test must do the same in each run. Use new Random(42), or a parameter with @ForAll";
            case STATIC_STATE -> "this would affect other tests. Remove this call";
            case LOGGING, GARBAGE_COLLECTION -> because + ". " + instead;
            default -> "a graded test must not use this. Remove it, or see exercise/docs/TESTS.md for what works";
        };
    }

    /** Where a type that is not allowed belongs. */
    static Category ofType(String name) {
        return TYPES.stream()
                .filter(entry -> entry.getValue().matcher(name).matches())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(OTHER);
    }

    private static Map.Entry<Category, Pattern> type(Category category, String regex) {
        return Map.entry(category, Pattern.compile(regex));
    }
}
