package gossipkit.grading.core.engine.jqwik;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AfterTry;

/** The assertion runs after each try. */
@Checks("overwrite")
public class AfterTrySpecimens {

    private boolean held;

    @AfterTry
    void verify() {
        assertThat(held).isTrue();
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void afterTry(@ForAll int n) {
        held = Claim.holds(n);
    }
}
