package gossipkit.grading.core.engine.jqwik;

import gossipkit.tests.Check;
import gossipkit.versions.Register;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** A property that a class inherits from an interface. */
interface OverwriteContract {

    Register register();

    @Property(tries = 10)
    @Check(rules = "V1")
    default void contract(@ForAll int n) {
        Claim.checkOn(register(), n);
    }
}
