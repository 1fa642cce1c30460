package gossipkit.grading.core.engine.jqwik;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** The assertion runs when jqwik closes the instance. */
@Checks("overwrite")
public class AutoCloseableSpecimens implements AutoCloseable {

    private boolean held;

    @Override
    public void close() {
        assertThat(held).isTrue();
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void autoCloseable(@ForAll int n) {
        held = Claim.holds(n);
    }
}
