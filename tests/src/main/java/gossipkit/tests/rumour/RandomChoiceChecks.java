package gossipkit.tests.rumour;

import static gossipkit.tests.Demands.demand;

import gossipkit.net.Address;
import gossipkit.rumour.RumourMessage;
import gossipkit.rumour.RumourMessage.Pull;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.rumour.RumourSettings;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.protocol.Draws;
import gossipkit.tests.protocol.Draws.Draw;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.rumour.harness.Actions;
import gossipkit.tests.rumour.harness.Member;
import gossipkit.tests.rumour.harness.Values;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.apiguardian.api.API;

/** Checks that a "rumour" member chooses its peers at random. Each property follows one member through many ticks. */
@Checks(builtIn = true)
@API(status = API.Status.INTERNAL)
public class RandomChoiceChecks {

    private static final int SILENT_TICKS_MAX = 20;
    private static final List<Address> PEERS =
            IntStream.rangeClosed(1, Draws.PEERS).mapToObj(Nodes::address).toList();

    @Property(tries = 1)
    @Check(task = "push", rules = "P1.new-draw", falseAlarm = Draws.FALSE_ALARM)
    void theNextPeersCannotBeGuessed(@ForAll @IntRange(max = 1000) int variant) {
        Draws.assertRandom("push ticks", 2, variant, stream -> {
            Member ann = Member.start(Values.PUSH_ONLY.withFanout(2), stream);
            ann.isGiven(Values.CAKE);
            return receiversOfTicks(Push.class, () -> ann.pushTick(PEERS), "P1.hot-rumours-are-pushed");
        });
    }

    @Property(tries = 1)
    @Check(task = "pull", rules = "Q1.new-draw", falseAlarm = Draws.FALSE_ALARM)
    void theNextPeerCannotBeGuessed(@ForAll @IntRange(max = 1000) int variant) {
        Draws.assertRandom("pull ticks", 1, variant, stream -> {
            Member ann = Member.start(RumourSettings.defaults().withPullEvery(1), stream);
            return receiversOfTicks(Pull.class, () -> ann.tick(PEERS), "Q1.a-pull-is-due");
        });
    }

    /** Supplies the receivers of each tick. It fails a member that never sends, which {@link Draws} would let pass. */
    private static Supplier<Draw> receiversOfTicks(
            Class<? extends RumourMessage> kind, Supplier<Actions> tick, String clauseIfSilent) {
        Supplier<Draw> next = () -> new Draw(tick.get().receivers(kind));
        boolean sends = Stream.generate(next)
                .limit(SILENT_TICKS_MAX)
                .anyMatch(draw -> !draw.chosen().isEmpty());
        demand(
                clauseIfSilent,
                sends,
                "a " + kind.getSimpleName() + " in one of " + SILENT_TICKS_MAX + " ticks",
                "none");
        return next;
    }
}
