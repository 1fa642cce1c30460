package gossipkit.grading.core.engine.jqwik;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.versions.Register;
import net.jqwik.api.ForAll;
import net.jqwik.api.Group;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Groups and nested classes without a mark, and contracts that one task uses twice. */
@Checks("overwrite")
public class LayoutSpecimens implements OverwriteContract {

    @Override
    public Register register() {
        return Claim.register();
    }

    @Group
    class Outer {

        @Property(tries = 10)
        @Check(rules = "V1")
        void unmarkedGroup(@ForAll int n) {
            Claim.check(n);
        }

        @Group
        class Deeper implements OverwriteContract {

            @Override
            public Register register() {
                return Claim.register();
            }
        }
    }

    @Nested
    class OfJupiter {

        @Test
        @Check(rules = "V1")
        void nestedTest() {
            Claim.check(1);
        }
    }

    /** A contract that has a group. */
    abstract static class WithGroup {

        abstract int number();

        @Property(tries = 10)
        @Check(rules = "V1")
        void ofAbstractClass(@ForAll int n) {
            Claim.check(n, number());
        }

        @Group
        class Inherited {

            @Property(tries = 10)
            @Check(rules = "V1")
            void inheritedGroup(@ForAll int n) {
                Claim.check(n, number());
            }
        }
    }

    /** The first use of the contract. */
    @Checks("overwrite")
    public static class WithOne extends WithGroup {

        @Override
        int number() {
            return 1;
        }
    }

    /** The second use of the contract. */
    @Checks("overwrite")
    public static class WithTwo extends WithGroup {

        @Override
        int number() {
            return 2;
        }
    }
}
