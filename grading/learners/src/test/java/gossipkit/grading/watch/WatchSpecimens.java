package gossipkit.grading.watch;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.net.Address;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberId;
import gossipkit.swim.MembershipProtocol;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.SharedRuns;
import gossipkit.tests.Subject;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.Example;
import org.assertj.core.api.Assertions;

/** Checks that are quick, and easily passed. */
final class WatchSpecimens {

    /** A class for each item: one without checks would never be full. */
    static final List<Class<?>> ALL = List.of(
            Bootstrap.class,
            ProbeCycle.class,
            PingAck.class,
            SuspicionTimeout.class,
            IndirectProbe.class,
            Refutation.class,
            DeadTransition.class,
            MetadataPropagation.class,
            Leave.class,
            FanoutLimit.class);

    /** How often the run that two items share was played. An inherited check runs alone, with its own counter. */
    static final AtomicInteger PLAYS = new AtomicInteger();

    private WatchSpecimens() {}

    @Checks("bootstrap")
    static final class Bootstrap {

        @Check(rules = "J1")
        @Swim.Told(
                essential = true,
                hints = {"1", "2", "3"})
        @Example
        void clusterIsEmpty() {
            Assertions.assertThat(member().clusterSize()).isZero();
        }
    }

    @Checks("leave")
    static final class Leave {

        @Check(rules = "L1")
        @Swim.Told(
                essential = true,
                hints = {"1", "2", "3"})
        @Example
        void leavingIsSilent() {
            Assertions.assertThat(member().leave()).isEmpty();
        }
    }

    abstract static class Constructed {

        @Check(rules = "J1")
        @Swim.Told(
                essential = true,
                hints = {"1", "2", "3"})
        @Example
        void canBeMade() {
            SharedRuns.judge(getClass(), "a new member", () -> {
                PLAYS.incrementAndGet();
                Assertions.assertThat(member()).isNotNull();
                return Set.of();
            });
        }
    }

    @Checks("probe_cycle")
    static final class ProbeCycle {
        @Check(rules = "D1")
        @Swim.Told(
                essential = true,
                hints = {"1", "2", "3"})
        @Example
        void sameInputsGiveSameActions() {
            Assertions.assertThat(member().tick()).isEqualTo(member().tick());
        }
    }

    @Checks("ping_ack")
    static final class PingAck extends Constructed {
        @Check(rules = "J1")
        @Swim.Told(
                essential = true,
                hints = {"1", "2", "3"})
        @Example
        @Override
        void canBeMade() {
            super.canBeMade();
        }
    }

    @Checks("suspicion_timeout")
    static final class SuspicionTimeout extends Constructed {
        @Check(rules = "J1")
        @Swim.Told(
                essential = true,
                hints = {"1", "2", "3"})
        @Example
        @Override
        void canBeMade() {
            super.canBeMade();
        }
    }

    @Checks("indirect_probe")
    static final class IndirectProbe extends Constructed {}

    @Checks("refutation")
    static final class Refutation extends Constructed {}

    @Checks("dead_transition")
    static final class DeadTransition extends Constructed {}

    @Checks("metadata_propagation")
    static final class MetadataPropagation extends Constructed {}

    @Checks("fanout_limit")
    static final class FanoutLimit {
        @Check(rules = "J1")
        @Swim.Told(
                essential = true,
                hints = {"1", "2", "3"})
        @Example
        void joinsSomehow() {
            Assertions.assertThat(member().bootstrap(List.of(Address.parse("10.0.0.2:1"), Address.parse("10.0.0.3:1"))))
                    .isNotNull();
        }
    }

    private static MembershipProtocol member() {
        Address address = Address.parse("10.0.0.1:7946");
        return Subject.make(
                MembershipProtocol.class,
                new MemberId("node1"),
                address,
                GossipConfig.defaults(),
                new Random(1),
                InstantSource.system());
    }
}
