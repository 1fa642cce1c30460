package gossipkit.grading.core.engine.jqwik;

import gossipkit.tests.Checks;
import gossipkit.versions.Register;

/** A contract test. */
@Checks("overwrite")
public class ContractSpecimens implements OverwriteContract {

    @Override
    public Register register() {
        return Claim.register();
    }
}
