package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.host.jdk.OrderedHashMap;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps a learner's test from reaching forbidden code through the reflection of JUnit, AssertJ or Mockito, which the
 * gate cannot see. The libraries are patched to call these methods first. Each returns the value to use, or throws.
 */
public final class LibraryGuards {

    private static final Duration NO_TIMEOUT = Duration.ofDays(1);

    private static final Set<Class<?>> VALUE_TYPES = Set.of(
            Boolean.class,
            Byte.class,
            Character.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            String.class,
            BigInteger.class,
            BigDecimal.class,
            Charset.class,
            URI.class,
            UUID.class);

    /** The getters of the JDK's collections, entries, texts, times, enums and exceptions that only read a value. */
    private static final Pattern GETTERS_OF_JDK = Pattern.compile("size|length|name|ordinal|toString|is(Empty|Present)"
            + "|get(Key|Value|Message|Cause|Seconds|EpochSecond|Nano)|to(Millis|EpochMilli)");

    /** The packages of the API types and of the simulator. */
    private static final Pattern PACKAGES_OF_LABS = Pattern.compile("gossipkit\\.\\w+");

    /** Only a few, since a mock skips constructors and may claim anything, such as a parallel stream. */
    private static final Pattern MOCKABLE_JDK_TYPES = Pattern.compile(
            "java\\.(lang\\.(Object|Runnable|Iterable|Comparable|Appendable|AutoCloseable)|time\\.(Clock|InstantSource)"
                    + "|io\\.(Closeable|(Buffered|Print)?(Reader|Writer|(In|Out)putStream|Stream))"
                    + "|util\\.(function\\..*|concurrent\\.Callable|Random|random\\.RandomGenerator|(List)?Iterator|Comparator))");

    private LibraryGuards() {}

    /** For {@code assertTimeout}: the kit's own limits replace the test's. */
    public static Duration timeout(Duration wanted) {
        return NO_TIMEOUT;
    }

    /** JUnit is about to make an object of that type from a string, by any constructor or static method. */
    public static Class<?> conversion(Class<?> type) {
        boolean isValue = type.isPrimitive()
                || type.isEnum()
                || VALUE_TYPES.contains(type)
                || type.getPackageName().equals("java.time");
        if (!isValue && !isTestOrGivenClass(type) && !isLabApi(type)) {
            throw Trap.reached(
                    "lets JUnit make a " + type.getSimpleName() + " from a string: that could open a file or"
                            + " draw random numbers. Take a String or a number as the parameter, and make the object yourself.");
        }
        return type;
    }

    /** JUnit is about to take the arguments of a test from that method or field. */
    public static Member source(Member member) {
        if (!isTestOrGivenClass(member.getDeclaringClass()) && !isLabApi(member.getDeclaringClass())) {
            throw Trap.reached("takes its arguments from " + nameOf(member) + ": a source must be in your own tests."
                    + " Write a static method that returns the arguments.");
        }
        return member;
    }

    /** JUnit is about to read rows from that resource or file. Files handed in have {@link DataFileClass} names. */
    public static String rows(String name) {
        if (!(Thread.currentThread().getContextClassLoader() instanceof TestLoader tests
                && name.startsWith("/")
                && tests.hasData(name.substring(1)))) {
            throw Trap.reached(DataFileClass.MISSING + name + " for this test. Put it into src/test/resources, and hand"
                    + " it in. It reads such files if they end in .csv, .tsv, .psv, .dat, .data or .txt, up to "
                    + Limits.SOURCE_FILE_BYTES / 1_000_000 + " MB each and " + Limits.DATA_BYTES / 1_000_000
                    + " MB together.");
        }
        return name;
    }

    /** AssertJ is about to read that field, or to call that getter. */
    public static Member property(Member member) {
        Class<?> owner = member.getDeclaringClass();
        boolean isGetterOfJdk = owner.getModule().isNamed()
                && GETTERS_OF_JDK.matcher(member.getName()).matches();
        // Soft assertions copy the errors that they have collected.
        boolean isOfError = owner.getPackageName().equals("org.opentest4j");
        if (!isTestOrGivenClass(owner) && !isLabApi(owner) && !isGetterOfJdk && !isOfError) {
            String what = StandIn.class.isAssignableFrom(owner) || owner.getClassLoader() instanceof TestLoader
                    ? "the class under test"
                    : nameOf(member);
            throw Trap.reached("lets AssertJ look into " + what + ": it may only look into the values of the lab and"
                    + " into classes of your tests. Call the method yourself, or use a lambda.");
        }
        return member;
    }

    /** Mockito is about to mock that type. */
    public static Class<?> mocked(Class<?> type) {
        return MOCKABLE_JDK_TYPES.matcher(type.getName()).matches() || Exception.class.isAssignableFrom(type)
                ? type
                : constructed(type);
    }

    public static Class<?>[] allMocked(Class<?>[] types) {
        Stream.of(types).forEach(LibraryGuards::mocked);
        return types;
    }

    /** Mockito is about to call a constructor of that type, or of the type that it mocks. */
    public static Class<?> constructed(Class<?> type) {
        Class<?> real = type.getName().contains("$MockitoMock$") ? type.getSuperclass() : type;
        boolean isCollection =
                Set.of("java.util", OrderedHashMap.class.getPackageName()).contains(real.getPackageName())
                        && (Collection.class.isAssignableFrom(real) || Map.class.isAssignableFrom(real));
        if (!(real.getClassLoader() instanceof TestLoader) && !isCollection && real != Object.class) {
            throw Trap.reached("lets Mockito make a " + real.getSimpleName() + ": a graded test may not do that."
                    + " Make the object yourself, or mock a type of the exercise.");
        }
        return type;
    }

    /** Mockito is about to make the object of that field, and to put mocks into it. */
    public static Field injected(Field field) {
        if (!(field.getType().getClassLoader() instanceof TestLoader)) {
            throw Trap.reached("uses @InjectMocks on a " + field.getType().getSimpleName()
                    + ": use it on a class of the exercise.");
        }
        return field;
    }

    private static boolean isTestOrGivenClass(Class<?> type) {
        return type.getClassLoader() instanceof TestLoader loader && !loader.isWrittenByLearner(type.getName());
    }

    private static boolean isLabApi(Class<?> type) {
        return PACKAGES_OF_LABS.matcher(type.getPackageName()).matches();
    }

    private static String nameOf(Member member) {
        return member.getDeclaringClass().getSimpleName() + "." + member.getName();
    }
}
