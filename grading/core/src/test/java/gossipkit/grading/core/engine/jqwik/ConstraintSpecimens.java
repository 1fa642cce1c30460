package gossipkit.grading.core.engine.jqwik;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.CharRange;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.DoubleRange;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LowerChars;
import net.jqwik.api.constraints.Negative;
import net.jqwik.api.constraints.NotBlank;
import net.jqwik.api.constraints.NotEmpty;
import net.jqwik.api.constraints.NumericChars;
import net.jqwik.api.constraints.Positive;
import net.jqwik.api.constraints.Scale;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.constraints.StringLength;
import net.jqwik.api.constraints.UniqueChars;
import net.jqwik.api.constraints.UniqueElements;
import net.jqwik.api.constraints.UseType;
import net.jqwik.api.constraints.Whitespace;
import net.jqwik.api.constraints.WithNull;

/** Annotations that narrow the default generation. */
@Checks("overwrite")
public class ConstraintSpecimens {

    @Property(tries = 10)
    @Check(rules = "V1")
    void withNull(@ForAll @WithNull(0.5) String text) {
        Claim.check(text);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void stringLength(@ForAll @StringLength(min = 2, max = 4) String text) {
        Claim.check(text);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void notBlank(@ForAll @NotBlank String text) {
        Claim.check(text);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void characterSets(
            @ForAll @AlphaChars @NumericChars @Whitespace String text,
            @ForAll @Chars('!') @CharRange(from = 'p', to = 't') String other) {
        Claim.check(text, other);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void uniqueChars(@ForAll @UniqueChars @StringLength(3) String text) {
        Claim.check(text);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void containerSize(@ForAll @Size(3) Set<Long> set, @ForAll @NotEmpty List<Byte> list) {
        Claim.check(set, list);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void uniqueElements(@ForAll @UniqueElements List<Integer> numbers) {
        Claim.check(numbers);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void integerConstraints(@ForAll @Positive int high, @ForAll @Negative long low) {
        Claim.check(high, low);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void decimalConstraints(@ForAll @DoubleRange(min = 1, max = 2) @Scale(3) double d) {
        Claim.check(d);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void constrainedTypeArgument(@ForAll List<@IntRange(min = 3, max = 8) Integer> numbers) {
        Claim.check(numbers);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void constrainedArray(@ForAll @Size(2) int[] numbers) {
        Claim.check(numbers);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void ownAnnotation(@ForAll @Key String key) {
        Claim.check(key);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void useType(@ForAll @UseType Item item) {
        Claim.check(item);
    }

    @Target(ElementType.PARAMETER)
    @Retention(RetentionPolicy.RUNTIME)
    @LowerChars
    @StringLength(3)
    @interface Key {}

    public record Item(String name, int count) {}
}
