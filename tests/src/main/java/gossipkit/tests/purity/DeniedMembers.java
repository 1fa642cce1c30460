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

    private static final List<Rule> RULES = List.of(
            rule("java.lang.System", "currentTimeMillis|nanoTime", ANY, Category.WALL_CLOCK),
            rule("java.lang.System", "exit", ANY, Category.EXIT),
            rule("java.lang.System", "load|loadLibrary|mapLibraryName", ANY, Category.NATIVE),
            rule("java.lang.System", "console", ANY, Category.FILES),
            rule("java.lang.IO", allBut("print|println"), ANY, Category.FILES),
            rule("java.lang.System", "set.*|clearProperty|getProperties", ANY, Category.STATIC_STATE),
            rule("java.lang.System", "gc|runFinalization", ANY, Category.GARBAGE_COLLECTION),
            rule("java.lang.System", "getenv", List::isEmpty, Category.EXIT),
            rule("java.lang.System", allBut("arraycopy|lineSeparator|" + SYSTEM_STAND_INS), ANY, Category.OTHER),
            rule("java.lang.System\\$LoggerFinder", ".*", ANY, Category.LOGGING),
            rule(
                    "java.io.Print(Stream|Writer)|java.util.Formatter",
                    CONSTRUCTOR,
                    parameters -> parameters.indexOf("java.lang.String") == 0,
                    Category.FILES),
            rule(
                    "java.lang.Class",
                    allBut("get(Simple|Type|Canonical|Package)?Name|getEnumConstants|cast|toString|equals"
                            + "|is(Instance|AssignableFrom|Array|Enum|Interface|Primitive|Record)"
                            + "|desiredAssertionStatus"),
                    ANY,
                    Category.REFLECTION),
            // They find a field by its name, and so would reach the one that all members share.
            rule("java.util.concurrent.atomic.*FieldUpdater", ".*", ANY, Category.REFLECTION),
            rule("java.lang.Object", "wait|notify|notifyAll", ANY, Category.THREADS),
            rule("java.util.Collection", "parallelStream", ANY, Category.THREADS),
            rule("java.util.stream.BaseStream", "parallel", ANY, Category.THREADS),
            rule(
                    "java.util.stream.(Int|Long|Double)?Stream",
                    "concat|gather|takeWhile|dropWhile",
                    ANY,
                    Category.THREADS),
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
            rule("java.util.random.RandomGenerator.*", "of|getDefault", ANY, Category.RANDOMNESS),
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
            // The JDK keeps such fields, and the decoders of such a charset, in caches that all members share.
            rule(
                    "java.time.format.DateTimeFormatterBuilder",
                    "appendText",
                    parameters -> !parameters.contains("java.util.Map"),
                    Category.STATIC_STATE),
            rule("java.nio.charset.Charset", CONSTRUCTOR, ANY, Category.STATIC_STATE),
            // Its memory is not counted with that of objects.
            rule("java.nio.ByteBuffer", "allocateDirect", ANY, Category.NATIVE));

    /** Of the types in {@code allowed-in-protocols.txt}. */
    private static final List<Rule> MORE_IN_PROTOCOLS = List.of(
            rule(
                    "java.util.concurrent.(locks..*|BlockingQueue|Semaphore)",
                    ".*",
                    parameters -> parameters.contains("java.util.concurrent.TimeUnit"),
                    Category.THREADS),
            rule("java.util.concurrent.(locks.Condition|CountDownLatch)", "await.*", ANY, Category.THREADS),
            rule("java.util.Date", CONSTRUCTOR, List::isEmpty, Category.WALL_CLOCK),
            rule("java.util.TimeZone", "observesDaylightTime", ANY, Category.WALL_CLOCK),
            // The century of a year with two digits depends on the current time.
            rule("java.util.Date", "parse|" + CONSTRUCTOR, List.of("java.lang.String")::equals, Category.WALL_CLOCK),
            rule("java.text.(Date|Message)Format", "parse|get2DigitYearStart", ANY, Category.WALL_CLOCK),
            rule("java.text.Format", "parseObject", ANY, Category.WALL_CLOCK),
            // The order of its stream follows identity hash codes.
            rule("java.util.Currency", "availableCurrencies", ANY, Category.OTHER),
            // They write the current time into a comment.
            rule("java.util.Properties", "store|save", ANY, Category.WALL_CLOCK),
            rule("java.util.Properties", ".*XML", ANY, Category.FILES),
            rule("java.time.chrono.Chronology", "of|ofLocale|getAvailableChronologies", ANY, Category.REFLECTION),
            // The JVM keeps a list of all levels that were ever made.
            rule("java.util.logging.Level", "parse|" + CONSTRUCTOR, ANY, Category.LOGGING),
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
            // A locale interns its parts.
            rule("java.util.Locale.*", CONSTRUCTOR + "|of|forLanguageTag|lookup.*", ANY, Category.STATIC_STATE),
            rule("java.util.random.RandomGeneratorFactory", "all", ANY, Category.RANDOMNESS),
            rule(
                    "java.util.random.RandomGeneratorFactory",
                    "create",
                    Predicate.not(List.of("long")::equals),
                    Category.RANDOMNESS),
            rule("org.assertj.core.api.*", "(set|use|register)[A-Z].*", ANY, Category.STATIC_STATE),
            rule(
                    "org.assertj.core.api.*",
                    "isCloseToUtcNow|isCurrentYearMonth|isInTheFuture|isInThePast|isToday",
                    ANY,
                    Category.WALL_CLOCK),
            // A parser of XML reads the files that a text names.
            rule("org.assertj.core.api.*", "(?i).*(contentOf|linesOf|xml).*", ANY, Category.FILES),
            // A test may name a runner of JUnit 4, but not use it.
            rule("org.junit.runner.Runner|org.mockito..*Runner.*", ".*", ANY, Category.REFLECTION),
            rule(
                    "org.junit.runner.Description",
                    allBut("get(Class|Display|Method)Name|toString"),
                    ANY,
                    Category.REFLECTION),
            rule("org.hamcrest.Matchers", "hasProperty.*|samePropertyValuesAs|hasXPath", ANY, Category.REFLECTION),
            rule("net.jqwik.api.*", "forType|traverse|newInstance", ANY, Category.REFLECTION),
            rule("net.jqwik.api.*", "sample(Stream)?|setSeed", ANY, Category.RANDOMNESS));

    /** Of the types in {@code allowed-in-imports.txt}. */
    private static final List<Rule> MORE_IN_IMPORTS = List.of(
            // It reads a system property.
            rule("java.awt.Color", "getColor", ANY, Category.OTHER),
            rule("java.util.Calendar", "getInstance", ANY, Category.WALL_CLOCK),
            rule(
                    "java.util.GregorianCalendar",
                    CONSTRUCTOR,
                    parameters -> !parameters.contains("int"),
                    Category.WALL_CLOCK),
            rule("java.text.DateFormat", "getCalendar", ANY, Category.WALL_CLOCK));

    /** Of the types in {@code allowed-with-files.txt}. */
    private static final List<Rule> MORE_WITH_FILES = List.of(
            // Only the grader's subclass is made from a Path.
            rule("java.io.File", CONSTRUCTOR, parameters -> !parameters.contains("java.nio.file.Path"), Category.FILES),
            rule("java.io.File", "createTempFile|listRoots|toURL", ANY, Category.FILES),
            rule("java.(io|util)..*", CONSTRUCTOR, parameters -> parameters.contains("java.io.File"), Category.FILES),
            rule("java.nio.file.Path", "of|toFile|toUri", ANY, Category.FILES),
            rule("java.nio.file.Files", "createTemp.*|probeContentType", ANY, Category.FILES),
            // They hand a test a real path.
            rule("org.junit.jupiter..*", "publish(File|Directory)", ANY, Category.FILES),
            rule("java.net.URI", "toURL", ANY, Category.SOCKETS),
            rule(
                    "java.net.URL",
                    allBut("open(Stream|Connection)|get(File|Path|Protocol)|to(URI|String|ExternalForm)"),
                    ANY,
                    Category.SOCKETS),
            rule("java.net.URLConnection", allBut("getInputStream"), ANY, Category.SOCKETS),
            rule("java.lang.ClassLoader", ".*", ANY, Category.REFLECTION),
            rule("java.lang.Thread", allBut("currentThread|getContextClassLoader"), ANY, Category.THREADS));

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
    Optional<Category> method(Collection<String> owners, String name, String descriptor) {
        return owners.stream()
                .flatMap(owner -> rulesByOwner.computeIfAbsent(owner, this::rulesFor).stream())
                .filter(rule -> rule.matches(name, descriptor))
                .min(Comparator.comparing(rules::indexOf))
                .map(Rule::category);
    }

    private List<Rule> rulesFor(String owner) {
        return rules.stream()
                .filter(rule -> rule.owner().matcher(owner).matches())
                .toList();
    }

    /** Why a field is forbidden, if it is. */
    static Optional<Category> field(String owner, String name) {
        // This field of AssertJ is static and not final, and any subclass can name it.
        if (name.equals("throwUnsupportedExceptionOnEquals")) {
            return Optional.of(Category.STATIC_STATE);
        }
        return switch (owner + "." + name) {
            case "java/lang/System.in" -> Optional.of(Category.FILES);
            case "java/util/logging/Logger.global" -> Optional.of(Category.LOGGING);
            default -> Optional.empty();
        };
    }

    private static Rule rule(String owner, String name, Predicate<List<String>> parameters, Category category) {
        return new Rule(Pattern.compile(owner), Pattern.compile(name), parameters, category);
    }

    private record Rule(Pattern owner, Pattern name, Predicate<List<String>> parameters, Category category) {

        boolean matches(String memberName, String descriptor) {
            return name.matcher(memberName).matches()
                    && parameters.test(Arrays.stream(Type.getArgumentTypes(descriptor))
                            .map(Type::getClassName)
                            .toList());
        }
    }
}
