package gossipkit.tests.swim.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import gossipkit.swim.GossipConfig;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation")
class FindingTest {

    @Test
    void aListenerGetsTheOldClauseAndNothingAfterTheModelHasLostTrack() {
        List<Finding> findings = new ArrayList<>();
        Call emptyView = new Call(Instant.EPOCH, Actions.NONE, List.of());

        Model model = new Model(Peer.number(1), GossipConfig.defaults(), emptyView, findings::add);
        model.unchanged(Clause.V1, emptyView);

        assertThat(findings).extracting(Finding::clause, Finding::diverged).containsExactly(tuple(Clause.V2, true));
    }
}
