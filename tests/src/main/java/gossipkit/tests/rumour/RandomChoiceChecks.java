package gossipkit.tests.rumour;

import gossipkit.net.Address;
import gossipkit.rumour.RumourMessage.Pull;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.rumour.RumourSettings;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.protocol.Draws;
import gossipkit.tests.protocol.Draws.Draw;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.rumour.harness.Member;
import gossipkit.tests.rumour.harness.Values;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.apiguardian.api.API;

/** The rules that say "at random". Each property follows one member through many ticks. */
@Checks
@API(status = API.Status.INTERNAL)
public class RandomChoiceChecks {

    private static final List<Address> PEERS =
            IntStream.rangeClosed(1, Draws.PEERS).mapToObj(Nodes::address).toList();

    @Property(tries = 1)
    @Check(task = "push", rules = "P1.new-draw", falseAlarm = Draws.FALSE_ALARM)
    void theNextPeersCannotBeGuessed(@ForAll @IntRange(max = 1000) int seed) {
        Draws.assertRandom("push ticks", 2, seed, stream -> {
            Member ann = Member.start(Values.PUSH_ONLY.withFanout(2), stream);
            ann.isGiven(Values.CAKE);
            return () -> new Draw(ann.pushTick(PEERS).receivers(Push.class));
        });
    }

    @Property(tries = 1)
    @Check(task = "pull", rules = "Q1.new-draw", falseAlarm = Draws.FALSE_ALARM)
    void theNextPeerCannotBeGuessed(@ForAll @IntRange(max = 1000) int seed) {
        Draws.assertRandom("pull ticks", 1, seed, stream -> {
            Member ann = Member.start(RumourSettings.defaults().withPullEvery(1), stream);
            return () -> new Draw(ann.tick(PEERS).receivers(Pull.class));
        });
    }
}
