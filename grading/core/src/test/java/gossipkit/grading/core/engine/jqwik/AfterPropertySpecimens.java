package gossipkit.grading.core.engine.jqwik;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AfterProperty;

/** The assertion runs after the last try. */
@Checks("overwrite")
public class AfterPropertySpecimens {

    private boolean held;

    @AfterProperty
    void verify() {
        assertThat(held).isTrue();
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void afterProperty(@ForAll int n) {
        held = Claim.holds(n);
    }
}
