package gossipkit.grading.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cluster.memberlist.Packet;
import gossipkit.grading.cluster.memberlist.Packet.Alive;
import gossipkit.grading.cluster.memberlist.Packet.Dead;
import gossipkit.grading.cluster.memberlist.Packet.Suspect;
import gossipkit.grading.cluster.simulation.SwimMembers;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipAction.ScheduleTimer;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MembershipProtocol;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A protocol with a known mistake, between three members that are slow to answer. */
class SafeguardTest {

    private static final Address HERE = Address.parse("127.0.0.1:7950");
    private static final Bytes VERSIONS = new Bytes("010502000000");

    private final List<MemberState> meant = new ArrayList<>();
    private final List<Packet> said = new ArrayList<>();
    private Instant now = Instant.EPOCH;

    /** Lets it run for some periods in which nobody answers. */
    private void run(String subject, int periods) throws Exception {
        Hearsay hearsay = new Hearsay("me", HERE, () -> VERSIONS);
        Bridge bridge = new Bridge(new MemberId("me"), HERE, hearsay);
        try (LoadedSubject loaded = new Subjects().load(subject)) {
            MembershipProtocol protocol = SwimMembers.of(loaded)
                    .create(new MemberId("me"), HERE, GossipConfig.defaults(), new SplittableRandom(1), () -> now);
            List<Packet> others = new ArrayList<>();
            for (int port = 7910; port < 7940; port += 10) {
                others.add(new Alive("m" + port, 1, new Address("127.0.0.1", port), Bytes.of(), VERSIONS));
            }
            bridge.deliveries(Address.parse("127.0.0.1:7910"), others)
                    .forEach(delivery -> protocol.handleMessage(delivery.from(), delivery.message()));
            for (int period = 0; period < periods; period++) {
                List<GossipAction> actions = protocol.tick();
                while (!actions.isEmpty()) {
                    List<GossipAction> next = new ArrayList<>();
                    for (GossipAction action : actions) {
                        if (action instanceof Send send) {
                            send.message().updates().forEach(update -> meant.add(update.state()));
                            said.addAll(bridge.packets(send.to(), send.message(), 0));
                        } else if (action instanceof ScheduleTimer timer
                                && timer.delay()
                                                .compareTo(
                                                        GossipConfig.defaults().probeInterval())
                                        <= 0) {
                            now = now.plus(timer.delay());
                            next.addAll(protocol.handleTimer(timer.name()));
                        }
                    }
                    actions = next;
                }
                now = now.plusSeconds(1);
            }
        }
    }

    @Test
    void aProtocolWithoutSuspicionsDeclaresNobodyOfTheClusterDead() throws Exception {
        run("mutant:no-suspect-state", 5);
        assertThat(meant).as("without the safeguard it would").contains(MemberState.DEAD);
        assertThat(said).hasAtLeastOneElementOfType(Suspect.class).doesNotHaveAnyElementsOfTypes(Dead.class);
    }
}
