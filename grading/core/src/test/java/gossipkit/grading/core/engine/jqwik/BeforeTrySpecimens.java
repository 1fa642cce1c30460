package gossipkit.grading.core.engine.jqwik;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.versions.Register;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.BeforeTry;

/** A new register for each try. */
@Checks("overwrite")
public class BeforeTrySpecimens {

    private Register register;

    @BeforeTry
    void start() {
        register = Claim.register();
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void beforeTry(@ForAll int n) {
        Claim.checkOn(register, n);
    }
}
