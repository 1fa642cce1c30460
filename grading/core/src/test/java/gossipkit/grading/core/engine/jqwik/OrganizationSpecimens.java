package gossipkit.grading.core.engine.jqwik;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import net.jqwik.api.Disabled;
import net.jqwik.api.ForAll;
import net.jqwik.api.Group;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/** Labels, tags, groups, defaults and disabled properties. */
@Checks("overwrite")
@PropertyDefaults(tries = 7, shrinking = ShrinkingMode.OFF)
public class OrganizationSpecimens {

    @Property
    @Check(rules = "V1")
    void propertyDefaults(@ForAll int n) {
        Claim.check(n);
    }

    @Property(tries = 10)
    @Label("a later write wins")
    @Check(rules = "V1")
    void label(@ForAll int n) {
        Claim.check(n);
    }

    @Property(tries = 10)
    @Tag("register")
    @Check(rules = "V1")
    void tag(@ForAll int n) {
        Claim.check(n);
    }

    @Property(tries = 10)
    @Disabled("a specimen of a skipped property")
    @Check(rules = "V1")
    void disabled(@ForAll int n) {
        Claim.check(n);
    }

    @Group
    @Checks("overwrite")
    public class Inner {

        @Property(tries = 10)
        @Check(rules = "V1")
        void group(@ForAll int n) {
            Claim.check(n);
        }
    }
}
