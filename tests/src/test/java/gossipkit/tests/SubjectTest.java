package gossipkit.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberUpdate;
import gossipkit.swim.MembershipProtocol;
import gossipkit.tests.swim.harness.Idle;
import gossipkit.tests.swim.harness.Peer;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SubjectTest {

    @BeforeEach
    @AfterEach
    void nothingIsBoundOrNamed() {
        Subject.bind(null, 1);
        System.clearProperty(Subject.PROPERTY);
    }

    @Test
    void whatIsNotBoundIsFoundByName() {
        System.setProperty(Subject.PROPERTY, Named.class.getName());

        assertThat(create().toString()).startsWith(Named.class.getName());
    }

    @Test
    void ofSeveralNamesTheOneThatImplementsTheInterfaceIsMeant() {
        System.setProperty(Subject.PROPERTY, "java.lang.String," + Named.class.getName());
        assertThat(create().toString()).startsWith(Named.class.getName());
    }

    @Test
    void aPackageStandsForItsPublicClasses() {
        System.setProperty(Subject.PROPERTY, "gossipkit.exercise.*");
        assertThat(create().toString()).startsWith("gossipkit.exercise.swim.GossipProtocol@");
    }

    @Test
    void whatIsBoundComesFirst() {
        System.setProperty(Subject.PROPERTY, Named.class.getName());
        Idle bound = new Idle();
        Subject.bind((type, arguments) -> bound, 1);
        assertThat(create()).hasToString(bound.toString());
    }

    @Test
    void eachArgumentIsEqualButDistinct() {
        List<GossipMessage> received = new ArrayList<>();
        Subject.bind(
                (type, arguments) -> new Idle() {
                    @Override
                    public List<GossipAction> handleMessage(Address from, GossipMessage message) {
                        received.add(message);
                        return List.of();
                    }
                },
                1);
        Peer peer = Peer.number(2);
        GossipMessage sent = peer.ack(7, peer.alive(1));

        create().handleMessage(peer.address(), sent);

        assertThat(received).containsExactly(sent);
        MemberUpdate claim = received.get(0).updates().get(0);
        assertThat(claim.id().value()).isNotSameAs(peer.id().value());
        assertThat(claim.address()).isNotSameAs(peer.address());
        assertThat(claim.metadata().get("life"))
                .isNotSameAs(sent.updates().get(0).metadata().get("life"));
    }

    @Test
    void withoutEitherItSaysWhatToDo() {
        assertThatIllegalStateException()
                .isThrownBy(SubjectTest::create)
                .withMessageContaining("or name a class by -Dgossipkit.subject=...");
    }

    @Test
    void aNameThatIsNoUseSaysWhatIsNeeded() {
        for (String name : new String[] {"no.such.Class", "java.lang.String", Idle.class.getName()}) {
            Subject.bind(null, 1);
            System.setProperty(Subject.PROPERTY, name);
            assertThatIllegalStateException()
                    .isThrownBy(SubjectTest::create)
                    .withMessageStartingWith(name + " must be");
        }
    }

    @Test
    void whatItsConstructorThrowsIsThrownAsItIs() {
        System.setProperty(Subject.PROPERTY, Broken.class.getName());
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(SubjectTest::create)
                .withMessage("not today");
    }

    private static MembershipProtocol create() {
        return Subject.make(
                MembershipProtocol.class,
                new MemberId("node1"),
                new Address("10.0.0.1", 7946),
                GossipConfig.defaults(),
                RandomGenerator.getDefault(),
                InstantSource.system());
    }

    /** What a name leads to. */
    public static final class Named extends Idle {

        /** Ignores them all. */
        public Named(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {}
    }

    /** A subject of which there can be no object. */
    public static final class Broken extends Idle {

        /**
         * Throws.
         *
         * @throws IOException always
         */
        public Broken(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock)
                throws IOException {
            throw new IOException("not today");
        }
    }
}
