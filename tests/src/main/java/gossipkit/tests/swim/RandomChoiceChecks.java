package gossipkit.tests.swim;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.swim.MemberState;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Demands;
import gossipkit.tests.protocol.Draws;
import gossipkit.tests.protocol.Draws.Draw;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.AdvancedMember;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.apiguardian.api.API;

/** Checks the SWIM rules that say "random" or "shuffled". Each property follows one member through many choices. */
@Checks(builtIn = true)
@API(status = API.Status.INTERNAL)
public class RandomChoiceChecks {

    private static final int PROBE_CYCLE = 2;
    private static final int INDIRECT_PROBE = 5;
    private static final List<Peer> OTHERS = Peer.numbers(2, Draws.PEERS + 1);

    /** Sends updates to the member, but is not among the peers that the member chooses from. */
    private static final Peer STRANGER = Peer.number(99);

    /** No suspect dies, and messages are small. Periods are short, since an idle timer may fire every 10 ms. */
    private static final GossipConfig CONFIG = GossipConfig.defaults()
            .withProbeTimeout(Duration.ofMillis(50))
            .withProbeInterval(Duration.ofMillis(100))
            .withSuspicionMultiplier(1000)
            .withMaxPiggyback(1);

    @Property(tries = 1)
    @Check(task = "probe_cycle", rules = "P1.shuffled-again", falseAlarm = Draws.FALSE_ALARM)
    void theNextTargetCannotBeGuessed(@ForAll @IntRange(max = 1000) int seed) {
        // Here and below, the number is how many peers the member picks in each call.
        Draws.assertRandom("ticks", 1, seed, stream -> {
            SoloMember member = start(CONFIG, stream).forTask(PROBE_CYCLE).among(OTHERS);
            // The order of the first pass is unspecified.
            pingedIn(member, OTHERS.size());
            return () -> new Draw(pingedIn(member, 1));
        });
    }

    /** One of the 6 orders is missing with a probability of at most 6 x (5/6)^200. */
    @Property(tries = 1)
    @Check(task = "probe_cycle", rules = "P1.shuffled-again", falseAlarm = 1e-15)
    void threeMembersAreProbedInEveryOrder(@ForAll @IntRange(max = 1000) int seed) {
        SoloMember member = start(CONFIG, seed).forTask(PROBE_CYCLE).among(Peer.numbers(2, 4));

        List<List<String>> orders = Stream.generate(() -> pingedIn(member, 3))
                .limit(200)
                .distinct()
                .limit(6)
                .toList();

        // If Pings are missing, other checks report that.
        if (orders.stream().allMatch(order -> order.size() == 3)) {
            assertThat(orders)
                    .as("different orders in 200 passes over 3 members")
                    .hasSize(6);
        }
    }

    @Property(tries = 1)
    @Check(task = "indirect_probe", rules = "P4.random-relays", falseAlarm = Draws.FALSE_ALARM)
    void theNextRelaysCannotBeGuessed(@ForAll @IntRange(max = 1000) int seed) {
        Draws.assertRandom("probes", 2, seed, stream -> {
            SoloMember member = start(CONFIG.withIndirectProbes(2), stream)
                    .forTask(INDIRECT_PROBE)
                    .among(OTHERS);
            return () -> {
                Actions tick = member.nextTick();
                Actions atTimeout = member.advance(CONFIG.probeTimeout().plusMillis(1));
                Pinged.all(tick).forEach(ping -> member.receive(ping.target(), ping.ack()));
                return new Draw(atTimeout.receivers(PingReq.class), tick.receivers(Ping.class));
            };
        });
    }

    @Property(tries = 1)
    @Check(task = "fanout_limit", rules = "G3.random-receivers", falseAlarm = Draws.FALSE_ALARM)
    void theNextReceiversOfGossipCannotBeGuessed(@ForAll @IntRange(max = 1000) int seed) {
        Draws.assertRandom("ticks", 2, seed, stream -> {
            SoloMember member = start(CONFIG.withFanout(3), stream).among(OTHERS);
            AtomicLong incarnation = new AtomicLong();
            return () -> {
                member.receive(STRANGER, Peer.gossip(OTHERS.get(0).alive(incarnation.incrementAndGet())));
                Actions tick = member.answeredTick();
                return new Draw(tick.receivers(Gossip.class), tick.receivers(Ping.class));
            };
        });
    }

    @Property(tries = 1)
    @Check(task = "fanout_limit", rules = "G4.random-receivers", falseAlarm = Draws.FALSE_ALARM)
    void theNextReceiversOfMetadataCannotBeGuessed(@ForAll @IntRange(max = 1000) int seed) {
        Draws.assertRandom("calls of updateMetadata", 2, seed, stream -> {
            SoloMember member = start(CONFIG.withFanout(2), stream).among(OTHERS);
            return () -> {
                member.answeredTick();
                return new Draw(
                        member.updateMetadata("uptime", member.now().toString()).receivers(Gossip.class));
            };
        });
    }

    @Property(tries = 1)
    @Check(task = "fanout_limit", rules = "G4.random-receivers", falseAlarm = Draws.FALSE_ALARM)
    void theNextReceiversOfARefutationCannotBeGuessed(@ForAll @IntRange(max = 1000) int seed) {
        Draws.assertRandom("refutations", 2, seed, stream -> {
            SoloMember member = start(CONFIG.withFanout(3), stream).among(OTHERS);
            AtomicLong incarnation = new AtomicLong();
            return () -> {
                member.answeredTick();
                Actions answer =
                        member.receive(STRANGER, Peer.gossip(member.self().suspect(incarnation.getAndIncrement())));
                List<String> told = new ArrayList<>(answer.receivers(Gossip.class));
                told.remove(STRANGER.toString());
                return new Draw(told);
            };
        });
    }

    @Example
    @Check(task = "fanout_limit", rules = "G3.random-receivers", falseAlarm = 1e-14)
    void aSuspectGetsGossipSometimes() {
        assertSuspectIsTold("G3.random-receivers", "ticks", SoloMember::tick);
    }

    @Example
    @Check(task = "fanout_limit", rules = "G4.random-receivers", falseAlarm = 1e-14)
    void aSuspectGetsAnnouncementsSometimes() {
        assertSuspectIsTold(
                "G4.random-receivers", "calls of updateMetadata", member -> member.updateMetadata("role", "leader"));
        assertSuspectIsTold(
                "G4.random-receivers",
                "refutations",
                member -> member.receive(STRANGER, Peer.gossip(member.accusation())));
        assertSuspectIsTold("G4.random-receivers", "calls of leave", SoloMember::leave);
    }

    @Property(tries = 1)
    @Check(task = "anti_entropy", rules = "A1", falseAlarm = Draws.FALSE_ALARM)
    void theNextPartnerCannotBeGuessed(@ForAll @IntRange(max = 1000) int seed) {
        Draws.assertRandom("calls of antiEntropySync", 1, seed, stream -> {
            AdvancedMember member = AdvancedMember.start(AdvancedMember.untuned(), stream);
            member.solo().learns(OTHERS);
            return () -> new Draw(member.antiEntropySync().receivers(SyncRequest.class));
        });
    }

    /** With 4 ALIVE members and 3 suspects, a call tells no suspect with a probability of at most 1/2. */
    private static void assertSuspectIsTold(String clause, String calls, Function<SoloMember, Actions> call) {
        List<Peer> suspects = Peer.numbers(6, 8);
        boolean isTold = IntStream.range(0, 50).anyMatch(stream -> {
            SoloMember member = start(CONFIG, stream).among(Peer.numbers(2, 8));
            member.receive(STRANGER, Peer.sync(Peer.claims(suspects, MemberState.SUSPECT, 0)));
            List<String> told = call.apply(member).receivers(Gossip.class);
            boolean hasAnotherBug =
                    told.size() < 2 || !member.state(suspects.get(0)).equals(Optional.of(MemberState.SUSPECT));
            return hasAnotherBug || suspects.stream().map(Peer::toString).anyMatch(told::contains);
        });
        Demands.demand(
                clause,
                isTold,
                "Gossip to a SUSPECT member in one of 50 " + calls + " with different random numbers",
                "only to ALIVE members");
    }

    /** Starts a member. {@code stream}, which comes from a property's seed if it has one, picks its random numbers. */
    private static SoloMember start(GossipConfig config, long stream) {
        SoloMember member = SoloMember.start(config, stream);
        member.demandSomeMember();
        return member;
    }

    /** Nobody answers, since Acks belong to a later task. */
    private static List<String> pingedIn(SoloMember member, int ticks) {
        return Stream.generate(member::nextTick)
                .limit(ticks)
                .flatMap(tick -> tick.receivers(Ping.class).stream())
                .toList();
    }
}
