package gossipkit.tests.purity;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Why a type or a member is forbidden.
 *
 * @param because the end of a sentence, which must be true of each member that gets this refusal
 */
record Refusal(Category category, String because) {

    private record TypeRule(Pattern names, Refusal refusal) {}

    /** The first match counts. A whole type is refused for what it is, since some of its members do no harm. */
    private static final List<TypeRule> TYPES = List.of(
            type(
                    "java\\.util\\.concurrent\\.(ThreadLocalRandom|ConcurrentSkipList.*)|java\\.security\\.SecureRandom",
                    Category.RANDOMNESS,
                    "no seed determines the random numbers of this type"),
            type(
                    "java\\.lang\\.(Inheritable)?Thread.*|java\\.util\\.concurrent\\..*|java\\.util\\.Timer.*"
                            + "|java\\.io\\.Piped.*",
                    Category.THREADS,
                    "this type is made for work with several threads, and is forbidden as a whole"),
            type(
                    "javax?\\.net\\..*|java\\.rmi\\..*"
                            + "|java\\.nio\\.channels\\..*(Socket|Datagram|Network|Multicast|Select).*",
                    Category.SOCKETS,
                    "this type belongs to the network API, and is forbidden as a whole"),
            type(
                    "java\\.io\\.(Object|Externalizable).*",
                    Category.SERIALIZATION,
                    "this type belongs to object streams, which inspect and load classes"),
            type(
                    "java\\.lang\\.foreign\\..*|java\\.util\\.zip\\.(GZIP|Deflater|Inflater).*",
                    Category.NATIVE,
                    "this type is made for native memory or native code, and is forbidden as a whole"),
            type("(sun|jdk|com\\.sun)\\..*", Category.NATIVE, "this type is not part of Java's standard API"),
            type(
                    "java\\.n?io\\..*|java\\.util\\.(zip|jar|prefs)\\..*|java\\.util\\..*ResourceBundle.*",
                    Category.FILES,
                    "this type belongs to the API for files, archives and channels, and is forbidden as a whole"),
            type("java\\.util\\.logging\\..*", Category.LOGGING, "the grader's loggers do not support this type"),
            type(
                    "java\\.lang\\.ref\\..*|java\\.util\\.WeakHashMap",
                    Category.GARBAGE_COLLECTION,
                    "this type depends on the garbage collector, which works differently in each run"),
            type(
                    "java\\.lang\\.Process.*",
                    Category.PROCESSES,
                    "this type is made to start or inspect processes, and is forbidden as a whole"),
            type(
                    "java\\.lang\\.management\\..*",
                    Category.EXIT,
                    "this type is made to control or inspect the JVM, and is forbidden as a whole"),
            type(
                    "java\\.lang\\.(reflect|invoke|module|instrument|classfile)\\..*"
                            + "|java\\.lang\\.(Class|Module|Package|StackWalker).*|java\\.util\\.ServiceLoader.*",
                    Category.REFLECTION,
                    "this type is made to inspect or load classes, and is forbidden as a whole"),
            type(
                    "java\\.util\\.(Gregorian)?Calendar",
                    Category.WALL_CLOCK,
                    "a calendar can read the real time, so this type is forbidden as a whole"));

    /** The refusal for the usual reason of that category. */
    Refusal(Category category) {
        this(category, category.because());
    }

    /** Why the type with that binary name, which no list allows, is forbidden. */
    static Refusal ofType(String name) {
        return TYPES.stream()
                .filter(rule -> rule.names().matcher(name).matches())
                .map(TypeRule::refusal)
                .findFirst()
                .orElse(new Refusal(Category.OTHER, "this type is not among those that the grader allows"));
    }

    private static TypeRule type(String regex, Category category, String because) {
        return new TypeRule(Pattern.compile(regex), new Refusal(category, because));
    }
}
