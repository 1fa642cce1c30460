package gossipkit.grading.core.engine.jqwik;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.versions.Register;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** A register made in the constructor. */
@Checks("overwrite")
public class ConstructorSpecimens {

    private final Register register;

    public ConstructorSpecimens() {
        register = Claim.register();
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void subjectInConstructor(@ForAll int n) {
        Claim.checkOn(register, n);
    }
}
