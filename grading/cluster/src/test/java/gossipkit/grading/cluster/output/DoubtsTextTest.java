package gossipkit.grading.cluster.output;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cluster.metrics.Round.Doubt;
import java.util.List;
import org.junit.jupiter.api.Test;

class DoubtsTextTest {

    @Test
    void saysHowManySuspectAMemberOrBelieveItDead() {
        assertThat(DoubtsText.of(List.of(new Doubt("node7", 0, 3), new Doubt("node4", 1, 0), new Doubt("node5", 2, 1))))
                .containsExactly("3 believe node7 dead", "1 suspects node4", "2 suspect node5, 1 believes it dead");
    }

    @Test
    void namesMembersTogetherThatEquallyManyDoubt() {
        assertThat(DoubtsText.of(List.of(new Doubt("node7", 0, 3), new Doubt("node9", 0, 3))))
                .singleElement()
                .asString()
                .contains("3 believe", "node7", "node9", " dead");
    }
}
