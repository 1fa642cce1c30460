package gossipkit.grading.core.engine.jqwik;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.versions.Register;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.BeforeProperty;

/** One register for all tries. */
@Checks("overwrite")
public class BeforePropertySpecimens {

    private Register register;

    @BeforeProperty
    void start() {
        register = Claim.register();
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void beforeProperty(@ForAll int n) {
        Claim.checkOn(register, n);
    }
}
