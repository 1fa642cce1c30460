package gossipkit.grading.core.engine.jqwik;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.BeforeTry;

/** A field that jqwik resets for each try. */
@Checks("overwrite")
public class ResetFieldSpecimens {

    @BeforeTry
    private int uses = 0;

    @Property(tries = 10)
    @Check(rules = "V1")
    void beforeTryField(@ForAll int n) {
        uses++;
        assertThat(uses).isOne();
        Claim.check(n);
    }
}
