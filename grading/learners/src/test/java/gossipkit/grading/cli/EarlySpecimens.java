package gossipkit.grading.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Checks whose results do not depend on the subject. */
final class EarlySpecimens {

    private EarlySpecimens() {}

    @Checks("hear")
    static final class SmallNumbers {

        @Check(rules = "R1")
        @Property(tries = 3)
        void small(@ForAll @IntRange(max = 5) int number) {
            assertThat(number).isLessThan(6);
        }
    }

    @Checks("hear")
    static final class LargeNumbers {

        @Check(rules = "R1")
        @Property(tries = 3)
        void large(@ForAll @IntRange(min = 6) int number) {
            assertThat(number).isLessThan(6);
        }
    }

    @Checks("hear")
    static final class Failing {

        @Check(rules = "R1")
        @Example
        void example() {
            throw new AssertionError("a secret");
        }

        @Example
        void ordinary() {
            throw new AssertionError("a secret");
        }
    }
}
