package gossipkit.grading.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import gossipkit.sets.SetReplica;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Subject;
import java.util.Iterator;
import net.jqwik.api.Example;

/** Checks that see more than the values that calls return. */
@Checks("one_replica")
final class ObservantSpecimens {

    static SetReplica replicaWithX() {
        SetReplica replica = Subject.make(SetReplica.class, "a");
        replica.add("x");
        return replica;
    }

    @Example
    @Check(rules = "R1")
    void message() {
        assertThatNullPointerException()
                .isThrownBy(() -> replicaWithX().add(null))
                .withMessage("element");
    }

    @Example
    @Check(rules = "R1")
    void lookup() {
        assertThat(replicaWithX().elements().contains("X")).isFalse();
    }

    @Example
    @Check(rules = "R1")
    void removal() {
        Iterator<String> elements = replicaWithX().elements().iterator();
        elements.next();
        assertThatNoException().isThrownBy(elements::remove);
    }
}
