package gossipkit.grading.core.engine.jqwik;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.versions.Register;
import net.jqwik.api.Example;
import net.jqwik.api.lifecycle.AfterExample;
import net.jqwik.api.lifecycle.BeforeExample;

/** Methods around an example. */
@Checks("overwrite")
public class ExampleLifecycleSpecimens {

    private Register register;

    @BeforeExample
    void start() {
        register = Claim.register();
    }

    @AfterExample
    void verify() {
        assertThat(register.read().values()).containsExactly(Claim.value("new"));
    }

    @Example
    @Check(rules = "V1")
    void beforeAndAfterExample() {
        Claim.overwrite(register, "new");
    }
}
