package gossipkit.grading.core.engine.jqwik;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.versions.Register;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Checks that keep state between tries, without a lifecycle method. */
@Checks("overwrite")
public class StateSpecimens {

    private static int calls;

    private final Register field = Claim.register();

    /** Resets the counter, as the new JVM of an ordinary jqwik run would. */
    public static void forgetCalls() {
        calls = 0;
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void subjectInField(@ForAll int n) {
        Claim.checkOn(field, n);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void staticCounter(@ForAll int n) {
        calls++;
        Claim.check(n, calls);
    }
}
