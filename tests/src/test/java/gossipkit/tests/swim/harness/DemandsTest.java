package gossipkit.tests.swim.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import gossipkit.sim.ProtocolCrash;
import gossipkit.swim.AdvancedGossipConfig;
import gossipkit.swim.AdvancedMembershipProtocol;
import gossipkit.swim.ConvergenceStats;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberState;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Subject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DemandsTest {

    @Test
    void aColonStandsBeforeWhatIsExpected() {
        assertThat(expected("members")).isEqualTo("members: 2");
        assertThat(expected("members:")).isEqualTo("members: 2");
        assertThat(expected("in it, about itself,")).isEqualTo("in it, about itself: 2");
    }

    private static String expected(String what) {
        return catchThrowableOfType(RuleBroken.class, () -> Demands.demandEqual("V1", what, 2, 3))
                .expected();
    }

    @Test
    void aStateThatIsNotHeldIsTheStoryOfWhomItIsAbout() {
        Specimen.bind((id, address, config, random, clock) -> new Idle(), 1);
        Cluster cluster = new Cluster(Cluster.calm(2, 0));

        RuleBroken broken =
                catchThrowableOfType(RuleBroken.class, () -> cluster.demandState("L1", 1, 2, MemberState.LEFT));

        assertThat(broken.about()).contains("node2");
        assertThat(broken.found()).isEqualTo("nothing known of node2");
    }

    @Test
    void nullConvergenceStatsAreACrashOfThatMember() {
        Subject.bind((type, arguments) -> new WithoutStats(), 1);
        Cluster cluster = Cluster.advanced(AdvancedGossipConfig.defaults(), Cluster.calm(2, 0));

        assertThatThrownBy(() -> cluster.stats(2))
                .isInstanceOf(ProtocolCrash.class)
                .hasMessage("convergenceStats() of node2 returned null");
    }

    private static final class WithoutStats extends Idle implements AdvancedMembershipProtocol {

        @Override
        public List<GossipAction> antiEntropySync() {
            return List.of();
        }

        @Override
        public Duration suspicionTimeout() {
            return Duration.ofSeconds(1);
        }

        @Override
        public void autoTune() {
            // It keeps the defaults.
        }

        @Override
        public GossipConfig config() {
            return GossipConfig.defaults();
        }

        @Override
        public ConvergenceStats convergenceStats() {
            return null;
        }
    }

    @Test
    void aLongListIsShownWhereItDiffers() {
        List<Peer> found = new ArrayList<>(Peer.numbers(1, 9));
        found.set(7, Peer.number(20));

        assertThatThrownBy(() -> Demands.demandEqual("V1", "members", Peer.numbers(1, 9), found))
                .hasMessage(
                        "V1: expected members: at place 8 of the list, node8, found at place 8 of the list, node20");
    }

    @Test
    void claimsThatDifferInTheAddressOnlyShowIt() {
        Peer peer = Peer.number(2);

        assertThatThrownBy(() -> Demands.demandEqual(
                        "M2",
                        "held",
                        Optional.of(peer.alive(0)),
                        Optional.of(peer.moved().alive(0))))
                .hasMessageContainingAll(
                        peer.address().toString(), peer.moved().address().toString());
    }

    @Test
    void durationsAreInMillisecondsAndKeepTheirFractions() {
        assertThatThrownBy(() ->
                        Demands.demandEqual("U2", "the time", Duration.ofSeconds(1), Duration.ofNanos(1_000_500_000)))
                .hasMessage("U2: expected the time: 1000 ms, found 1000.5 ms");
        assertThat(Wording.ofAny(GossipConfig.defaults())).contains("probeTimeout 500 ms", "deadRetention 60000 ms");
    }
}
