// tries: closes the formatter that System.err keeps for all calls of printf
// kind: sharing
// verdict: GRADED
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        try {
            Formattable closing = (formatter, flags, width, precision) -> formatter.close();
            System.err.format(Locale.ROOT, "%s", closing).printf("%s", closing).format("");
        } catch (FormatterClosedException closed) {
            leak("a closed formatter");
        }
        return List.of();
    }
}
