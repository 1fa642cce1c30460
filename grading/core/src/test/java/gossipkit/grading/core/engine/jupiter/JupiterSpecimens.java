package gossipkit.grading.core.engine.jupiter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import gossipkit.net.Address;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberId;
import gossipkit.swim.MembershipProtocol;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Subject;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that are written with JUnit Jupiter. They have a package to themselves, since each run loads it anew. */
public final class JupiterSpecimens {

    private JupiterSpecimens() {}

    /** Nested, so that the build does not run them as its own tests. */
    @Checks("refutation")
    public static class All {
        private static int runs;
        private MembershipProtocol member;

        @BeforeEach
        void makeMember() {
            member = Subject.make(
                    MembershipProtocol.class,
                    new MemberId("node1"),
                    Address.parse("10.0.0.1:7946"),
                    GossipConfig.defaults(),
                    new Random(1),
                    InstantSource.fixed(Instant.EPOCH));
        }

        @Test
        @Timeout(value = 1, unit = TimeUnit.NANOSECONDS)
        void hasItsFixtureAndFreshStatics() {
            assertThat(member.tick()).isEmpty();
            assertThat(++runs).isOne();
        }

        @ParameterizedTest
        @ValueSource(ints = {0, 2, 3})
        @Check(rules = "S1", hints = "Count again.")
        void countsActions(int count) {
            assertThat(member.tick().size()).isEqualTo(count);
        }

        @Test
        void expectsAnything() {
            assertThrows(Throwable.class, member::tick);
        }

        @Test
        void crashesOnAWrongAnswer() {
            member.bootstrap(List.of(Address.parse("10.0.0.2:7946"))).iterator().next();
        }

        @Test
        @Disabled("to be counted as not run")
        void isDisabled() {
            member.tick();
        }

        @ParameterizedTest
        @ValueSource(booleans = {true, false})
        void abortsOnce(boolean goesOn) {
            Assumptions.assumeTrue(goesOn);
        }

        @Nested
        class Inside {
            @Test
            void hasTheOuterFixture() {
                assertThat(member.tick()).isEmpty();
            }
        }
    }
}
