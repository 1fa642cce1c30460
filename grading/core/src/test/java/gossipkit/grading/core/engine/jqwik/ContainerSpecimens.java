package gossipkit.grading.core.engine.jqwik;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;

/** State that lives as long as the class runs. */
@Checks("overwrite")
public class ContainerSpecimens {

    private static String prefix;

    @BeforeContainer
    static void open() {
        prefix = "key";
    }

    @AfterContainer
    static void close() {
        prefix = null;
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void beforeAndAfterContainer(@ForAll int n) {
        Claim.check(prefix.length(), n);
    }
}
