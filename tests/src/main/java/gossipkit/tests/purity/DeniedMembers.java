package gossipkit.tests.purity;

import gossipkit.tests.purity.jdk.SequentialMaps;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Type;

/**
 * The members that are forbidden although their types are allowed. A rule names the type that declares a method; it
 * holds for all that inherit or override it. For some of them the gate has {@link Substitutes}.
 */
final class DeniedMembers {

    static final String CONSTRUCTOR = "<init>";

    private static final Predicate<List<String>> ANY = parameters -> true;

    /** The grader answers these for an implementation, alike on every machine. */
    private static final String SYSTEM_STAND_INS = "getProperty|getenv|getLogger|identityHashCode";

    /** The grader's stand-ins give these a fixed answer, where the real one could differ between runs. */
    private static final String LOOKS_AT_THREAD = "currentThread|threadId|get(Id|Name|Priority|State|StackTrace)"
            + "|is(Alive|Daemon|Virtual|Interrupted)|interrupt(ed)?|getContextClassLoader|dumpStack|holdsLock|yield"
            + "|onSpinWait|equals|hashCode|toString";

    private static final String NO_CONSOLE = "the grader has no console";
    private static final String NO_INPUT = "this lab has no standard input";
    private static final String MAY_WAIT = "this method can wait, and your code must not wait";
    private static final String CENTURY = "the century of a year with two digits depends on the real time";
    private static final String REAL_FILE =
            "it could reach the files of the machine, not only the test's copy in memory";
    private static final String ONLY_RESOURCES = "a URL can reach the network, so it may only stand for a resource";

    private static final List<Rule> RULES = List.of(
            rule("java.lang.System", "currentTimeMillis|nanoTime", ANY, Category.WALL_CLOCK),
            rule("java.lang.System", "exit", ANY, Category.EXIT),
            rule("java.lang.System", "load|loadLibrary|mapLibraryName", ANY, Category.NATIVE),
            rule("java.lang.System", "console", ANY, Category.FILES).because(NO_CONSOLE),
            rule("java.io.Console", ".*", ANY, Category.FILES).because(NO_CONSOLE),
            rule("java.lang.IO", allBut("print|println"), ANY, Category.FILES).because(NO_INPUT),
            rule("java.lang.System", "set.*|clearProperty", ANY, Category.STATIC_STATE),
            rule("java.lang.System", "getProperties", ANY, Category.STATIC_STATE)
                    .because("it hands out the JVM's own table, which other code shares"),
            rule("java.lang.System", "gc|runFinalization", ANY, Category.GARBAGE_COLLECTION),
            rule("java.lang.System", "getenv", List::isEmpty, Category.EXIT),
            rule("java.lang.System", allBut("arraycopy|lineSeparator|" + SYSTEM_STAND_INS), ANY, Category.OTHER),
            rule("java.lang.System\\$LoggerFinder", ".*", ANY, Category.LOGGING),
            rule(
                    "java.io.Print(Stream|Writer)|java.util.Formatter",
                    CONSTRUCTOR,
                    parameters -> parameters.indexOf("java.lang.String") == 0,
                    Category.FILES),
            rule("java.lang.Class", "getResource.*", ANY, Category.FILES)
                    .because("it looks for a file, and your code must not use files"),
            rule(
                    "java.lang.Class",
                    allBut("get(Simple|Type|Canonical|Package)?Name|getEnumConstants|cast|toString|equals"
                            + "|is(Instance|AssignableFrom|Array|Enum|Interface|Primitive|Record|Sealed|Annotation)"
                            + "|is(Anonymous|Local|Member)Class|isSynthetic|isHidden|getSuperclass|asSubclass"
                            + "|getComponentType|componentType|arrayType|forPrimitiveName|descriptorString"
                            + "|desiredAssertionStatus"),
                    ANY,
                    Category.REFLECTION),
            rule("java.util.concurrent.atomic.*FieldUpdater", ".*", ANY, Category.REFLECTION)
                    .because("it finds a field by its name, which is reflection"),
            rule("java.lang.Object", "wait", ANY, Category.THREADS),
            rule("java.util.Collection", "parallelStream", ANY, Category.THREADS),
            rule("java.util.stream.BaseStream", "parallel", ANY, Category.THREADS),
            rule(
                            "java.util.stream.(Int|Long|Double)?Stream",
                            "concat|gather|takeWhile|dropWhile",
                            ANY,
                            Category.THREADS)
                    .because("a stream class of your own could make it parallel, and your code must not start threads"),
            rule("java.util.stream.Gatherers", "mapConcurrent", ANY, Category.THREADS),
            rule("java.math.BigInteger", "parallelMultiply", ANY, Category.THREADS),
            rule("java.util.stream.StreamSupport", ".*", ANY, Category.THREADS),
            rule("java.util.Arrays", "parallel.*", ANY, Category.THREADS),
            rule(
                    "java.util.concurrent.ConcurrentHashMap",
                    SequentialMaps.OPERATIONS,
                    parameters -> parameters.get(0).equals("long"),
                    Category.THREADS),
            rule("java.util.concurrent.TimeUnit", "sleep|timedJoin|timedWait", ANY, Category.THREADS),
            rule("java.lang.(Strict)?Math", "random", ANY, Category.RANDOMNESS),
            rule("java.util.(Splittable)?Random", CONSTRUCTOR, List::isEmpty, Category.RANDOMNESS),
            rule("java.util.Collections", "shuffle", parameters -> parameters.size() == 1, Category.RANDOMNESS),
            rule("java.math.BigInteger", "isProbablePrime", ANY, Category.RANDOMNESS),
            rule("java.util.UUID", "randomUUID", ANY, Category.RANDOMNESS),
            rule("java.util.random.RandomGenerator(\\$.*)?", "of|getDefault", ANY, Category.RANDOMNESS),
            rule(
                    "java.time.(chrono.)?[A-Za-z]*",
                    "now|dateNow",
                    parameters -> !parameters.equals(List.of("java.time.Clock")),
                    Category.WALL_CLOCK),
            rule(
                    "java.time.(Clock|InstantSource)",
                    "system.*|tickMillis|tickSeconds|tickMinutes",
                    ANY,
                    Category.WALL_CLOCK),
            // Whether a text has been interned before is something that members could tell each other.
            rule("java.lang.String", "intern", ANY, Category.STATIC_STATE),
            rule("java.util.(Locale|TimeZone)", "setDefault", ANY, Category.STATIC_STATE),
            rule(
                            "java.time.format.DateTimeFormatterBuilder",
                            "appendText",
                            parameters -> !parameters.contains("java.util.Map"),
                            Category.STATIC_STATE)
                    .because("the JDK would keep the field in a cache that other code shares"),
            rule("java.nio.charset.Charset", CONSTRUCTOR, ANY, Category.STATIC_STATE)
                    .because("the JDK would keep the decoders of your charset in a cache that other code shares"),
            // Its memory is not counted with that of objects.
            rule("java.nio.ByteBuffer", "allocateDirect", ANY, Category.NATIVE));

    /** Of the types in {@code allowed-in-protocols.txt}. */
    private static final List<Rule> MORE_IN_PROTOCOLS = List.of(
            rule("java.lang.Thread", "start.*|sleep|join", ANY, Category.THREADS),
            rule("java.lang.Thread", CONSTRUCTOR + "|of(Virtual|Platform)", ANY, Category.THREADS)
                    .because("it serves to make a thread, and your code must not start threads"),
            rule("java.lang.Thread\\$Builder", ".*", ANY, Category.THREADS)
                    .because("it serves to make a thread, and your code must not start threads"),
            rule("java.lang.Thread", "set.*", ANY, Category.STATIC_STATE)
                    .because("it changes a thread that belongs to the grader"),
            rule("java.lang.Thread", allBut(LOOKS_AT_THREAD), ANY, Category.EXIT)
                    .because("your code may look only at the name, id and state of its own thread"),
            rule("java.lang.Runtime", "exec", ANY, Category.PROCESSES),
            rule("java.lang.Runtime", "load.*", ANY, Category.NATIVE),
            rule("java.lang.Runtime", "version", ANY, Category.EXIT)
                    .because("the version of Java differs from machine to machine"),
            rule("java.lang.Runtime", allBut("getRuntime|equals|hashCode|toString"), ANY, Category.EXIT),
            rule("java.util.random.RandomGeneratorFactory", "create", List::isEmpty, Category.RANDOMNESS),
            rule("java.util.random.RandomGeneratorFactory", "all|of", ANY, Category.RANDOMNESS)
                    .because("it can return SecureRandom, whose numbers no seed determines"),
            rule(
                            "java.util.concurrent.(locks..*|BlockingQueue|Semaphore)",
                            ".*",
                            parameters -> parameters.contains("java.util.concurrent.TimeUnit"),
                            Category.THREADS)
                    .because(MAY_WAIT),
            rule("java.util.concurrent.(locks.Condition|CountDownLatch)", "await.*", ANY, Category.THREADS)
                    .because(MAY_WAIT),
            rule("java.util.Date", CONSTRUCTOR, List::isEmpty, Category.WALL_CLOCK),
            rule("java.util.TimeZone", "observesDaylightTime", ANY, Category.WALL_CLOCK),
            rule("java.util.Date", "parse|" + CONSTRUCTOR, List.of("java.lang.String")::equals, Category.WALL_CLOCK)
                    .because(CENTURY),
            rule("java.text.(Date|Message)Format", "parse|get2DigitYearStart", ANY, Category.WALL_CLOCK)
                    .because(CENTURY),
            rule("java.text.Format", "parseObject", ANY, Category.WALL_CLOCK)
                    .because("it may parse a date, and the century of a year with two digits depends on the real time"),
            rule("java.util.Currency", "availableCurrencies", ANY, Category.OTHER)
                    .because("the order of its stream differs from run to run"),
            rule("java.util.Properties", "store|save", ANY, Category.WALL_CLOCK)
                    .because("it writes the real time into a comment"),
            rule("java.util.Properties", ".*XML", ANY, Category.FILES)
                    .because("it uses the JDK's code for XML, which can read the files that a text names"),
            rule("java.time.chrono.Chronology", "of|ofLocale|getAvailableChronologies", ANY, Category.REFLECTION)
                    .because("it may load the classes of other calendars"),
            rule("java.util.logging.Level", "parse|" + CONSTRUCTOR, ANY, Category.LOGGING)
                    .because("it can make a new level, and the JVM keeps all levels in a list that other code shares"),
            // What the stand-ins do not have.
            rule("java.util.logging.Logger", "getLogger", parameters -> parameters.size() > 1, Category.LOGGING),
            rule("java.util.logging.Logger", "getAnonymousLogger", Predicate.not(List::isEmpty), Category.LOGGING),
            rule(
                    "java.util.logging.Logger",
                    allBut("get(Logger|AnonymousLogger|Global|Name|Parent|Handlers)|[gs]et(Level|UseParentHandlers)"
                            + "|(add|remove)Handler|isLoggable|log|logp|severe|warning|info|config|fine|finer|finest"
                            + "|entering|exiting|throwing"),
                    ANY,
                    Category.LOGGING),
            rule("java.util.logging.Formatter", "getHead|getTail", ANY, Category.LOGGING),
            rule(
                    "java.util.logging.Handler",
                    allBut("[gs]etLevel|setFormatter|flush|close|" + CONSTRUCTOR),
                    ANY,
                    Category.LOGGING));

    /** What reads files or the real clock, makes objects of any class, or lets one run leave something for the next. */
    private static final List<Rule> MORE_IN_TESTS = List.of(
            rule("java.lang.reflect.Method", allBut("getName|toString|equals|hashCode"), ANY, Category.REFLECTION),
            rule("java.util.Locale.*", CONSTRUCTOR + "|of|forLanguageTag|lookup.*", ANY, Category.STATIC_STATE)
                    .because("the JDK keeps each locale in a cache, where a later test could find it"),
            rule("java.util.random.RandomGeneratorFactory", "create", List.of("byte[]")::equals, Category.RANDOMNESS)
                    .because("a graded test must give this generator its seed as a long"),
            rule("org.assertj.core.api.*", "(set|use|register)[A-Z].*", ANY, Category.STATIC_STATE)
                    .because("such a method of AssertJ can change a setting for all tests"),
            rule(
                    "org.assertj.core.api.*",
                    "isCloseToUtcNow|isCurrentYearMonth|isInTheFuture|isInThePast|isToday",
                    ANY,
                    Category.WALL_CLOCK),
            rule("org.assertj.core.api.*", "(?i).*(contentOf|linesOf|xml).*", ANY, Category.FILES)
                    .because("it can read a file: one that it is given, or one that a text in XML names"),
            rule("org.junit.runner.Runner|org.mockito..*Runner.*", ".*", ANY, Category.REFLECTION)
                    .because("a test may name a runner, but not call it"),
            rule(
                    "org.junit.runner.Description",
                    allBut("get(Class|Display|Method)Name|toString"),
                    ANY,
                    Category.REFLECTION),
            rule("org.hamcrest.Matchers", "hasProperty.*|samePropertyValuesAs", ANY, Category.REFLECTION),
            rule("org.hamcrest.Matchers", "hasXPath", ANY, Category.FILES)
                    .because("it uses the JDK's code for XML, which can read the files that a text names"),
            rule("net.jqwik.api.*", "forType|traverse|newInstance", ANY, Category.REFLECTION),
            rule("net.jqwik.api.*", "setSeed", ANY, Category.RANDOMNESS)
                    .because("the grader chooses the seed of each property"),
            rule("net.jqwik.api.*", "sample(Stream)?", ANY, Category.RANDOMNESS));

    /** Of the types in {@code allowed-in-imports.txt}. */
    private static final List<Rule> MORE_IN_IMPORTS = List.of(
            rule("java.awt.Color", "getColor", ANY, Category.OTHER).because("it reads a system property"),
            rule("java.util.Calendar", "getInstance", ANY, Category.WALL_CLOCK),
            rule(
                    "java.util.GregorianCalendar",
                    CONSTRUCTOR,
                    parameters -> !parameters.contains("int"),
                    Category.WALL_CLOCK),
            rule("java.text.DateFormat", "getCalendar", ANY, Category.WALL_CLOCK)
                    .because("the calendar of a format can show the real time"));

    /** Of the types in {@code allowed-with-files.txt}. */
    private static final List<Rule> MORE_WITH_FILES = List.of(
            // Only the grader's subclass is made from a Path.
            rule("java.io.File", CONSTRUCTOR, parameters -> !parameters.contains("java.nio.file.Path"), Category.FILES)
                    .because(REAL_FILE),
            rule("java.io.File", "createTempFile|listRoots|toURL", ANY, Category.FILES)
                    .because(REAL_FILE),
            rule("java.(io|util)..*", CONSTRUCTOR, parameters -> parameters.contains("java.io.File"), Category.FILES)
                    .because(REAL_FILE),
            rule("java.nio.file.Path", "of|toFile|toUri", ANY, Category.FILES).because(REAL_FILE),
            rule("java.nio.file.Files", "createTemp.*|probeContentType", ANY, Category.FILES)
                    .because(REAL_FILE),
            rule("org.junit.jupiter..*", "publish(File|Directory)", ANY, Category.FILES)
                    .because(REAL_FILE),
            rule("java.net.URI", "toURL", ANY, Category.SOCKETS).because(ONLY_RESOURCES),
            rule(
                            "java.net.URL",
                            allBut("open(Stream|Connection)|get(File|Path|Protocol)|to(URI|String|ExternalForm)"),
                            ANY,
                            Category.SOCKETS)
                    .because(ONLY_RESOURCES),
            rule("java.net.URLConnection", allBut("getInputStream"), ANY, Category.SOCKETS)
                    .because(ONLY_RESOURCES),
            rule("java.lang.ClassLoader", ".*", ANY, Category.REFLECTION)
                    .because("a class loader may only find resources"));

    /** For an implementation. */
    static final DeniedMembers IN_PROTOCOLS = new DeniedMembers(RULES, MORE_IN_PROTOCOLS);

    /** For tests of implementations. */
    static final DeniedMembers IN_TESTS = new DeniedMembers(IN_PROTOCOLS.rules, MORE_IN_TESTS);

    private final List<Rule> rules;

    /** A class has hundreds of calls, to a few types of the libraries. */
    private final Map<String, List<Rule>> rulesByOwner = new ConcurrentHashMap<>();

    private DeniedMembers(List<Rule> first, List<Rule> more) {
        this.rules = Stream.concat(first.stream(), more.stream()).toList();
    }

    DeniedMembers inImports() {
        return new DeniedMembers(rules, MORE_IN_IMPORTS);
    }

    DeniedMembers withFiles() {
        return new DeniedMembers(rules, MORE_WITH_FILES);
    }

    private static String allBut(String names) {
        return "(?!(" + names + ")$).*";
    }

    /**
     * Why a method is forbidden, if it is.
     *
     * @param owners the internal names of the types that it may come from; the dots in the rules match their slashes
     * @param name its name, or {@link #CONSTRUCTOR}
     * @param descriptor its parameters and result, as in a class file
     */
    Optional<Refusal> method(Collection<String> owners, String name, String descriptor) {
        return owners.stream()
                .flatMap(owner -> rulesByOwner.computeIfAbsent(owner, this::rulesFor).stream())
                .filter(rule -> rule.matches(name, descriptor))
                .min(Comparator.comparing(rules::indexOf))
                .map(Rule::refusal);
    }

    private List<Rule> rulesFor(String owner) {
        return rules.stream()
                .filter(rule -> rule.owner().matcher(owner).matches())
                .toList();
    }

    /** Why a field is forbidden, if it is. */
    static Optional<Refusal> field(String owner, String name) {
        // This field of AssertJ is static and not final, and any subclass can name it.
        if (name.equals("throwUnsupportedExceptionOnEquals")) {
            return Optional.of(new Refusal(Category.STATIC_STATE, "all tests share this field"));
        }
        return switch (owner + "." + name) {
            case "java/lang/System.in" -> Optional.of(new Refusal(Category.FILES, NO_INPUT));
            case "java/util/logging/Logger.global" -> Optional.of(new Refusal(Category.LOGGING));
            default -> Optional.empty();
        };
    }

    private static Rule rule(String owner, String name, Predicate<List<String>> parameters, Category category) {
        return new Rule(Pattern.compile(owner), Pattern.compile(name), parameters, new Refusal(category));
    }

    private record Rule(Pattern owner, Pattern name, Predicate<List<String>> parameters, Refusal refusal) {

        /** This rule, for members of which the usual reason of its category is not true. */
        Rule because(String reason) {
            return new Rule(owner, name, parameters, new Refusal(refusal.category(), reason));
        }

        boolean matches(String memberName, String descriptor) {
            return name.matcher(memberName).matches()
                    && parameters.test(Arrays.stream(Type.getArgumentTypes(descriptor))
                            .map(Type::getClassName)
                            .toList());
        }
    }
}
