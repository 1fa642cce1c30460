package gossipkit.tests.purity.jdk;

import java.math.BigInteger;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.TextStyle;
import java.time.temporal.TemporalField;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/** The gate's deterministic replacements for JDK methods whose result depends on chance or on earlier callers. */
public final class RepeatableCalls {

    private static final int CERTAINTY_MIN = 100;

    private RepeatableCalls() {}

    /** The JDK tests with random numbers. With a low certainty, the answer for some composite numbers is a coin toss. */
    public static boolean isProbablePrime(BigInteger number, int certainty) {
        return number.isProbablePrime(certainty <= 0 ? certainty : Math.max(certainty, CERTAINTY_MIN));
    }

    /** No seed determines the numbers of {@code SecureRandom}, so the default algorithm takes its place. */
    public static RandomGeneratorFactory<RandomGenerator> of(String algorithm) {
        return algorithm.equals("SecureRandom")
                ? RandomGeneratorFactory.getDefault()
                : RandomGeneratorFactory.of(algorithm);
    }

    /** Interns a copy. The JDK would return the argument itself to the first caller, which reveals who was first. */
    public static String intern(String text) {
        return new String(text).intern();
    }

    public static DateTimeFormatterBuilder appendText(DateTimeFormatterBuilder builder, TemporalField field) {
        return appendText(builder, field, TextStyle.FULL);
    }

    /**
     * Appends a custom field as a number, as the JDK does. The JDK would first put the field into a static cache, which
     * all members share.
     */
    public static DateTimeFormatterBuilder appendText(
            DateTimeFormatterBuilder builder, TemporalField field, TextStyle style) {
        boolean isOfJdk = field.getClass().getModule() == TemporalField.class.getModule();
        return isOfJdk ? builder.appendText(field, style) : builder.appendValue(field);
    }
}
