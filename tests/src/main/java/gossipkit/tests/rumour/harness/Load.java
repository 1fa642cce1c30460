package gossipkit.tests.rumour.harness;

import gossipkit.net.Address;
import gossipkit.rumour.RumourSettings;
import gossipkit.tests.protocol.Nodes;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/** The most messages that a "rumour" member sends in one tick, with {@link #FEW} and with {@link #MANY} peers. */
public record Load(int amongFew, int amongMany) {

    /** More peers than the usual fanout. */
    public static final int FEW = 5;

    public static final int MANY = 40;

    /** The highest allowed {@link #growth}. A correct subject has 0, and so does one that is off by one. */
    public static final int GROWTH_MAX = 4;

    /** With the usual settings, this many ticks include a pull tick. */
    private static final int TICKS = 3;

    /** @param count counts the relevant messages among the actions of one tick */
    public static Load of(RumourSettings settings, ToIntFunction<Actions> count) {
        return new Load(mostWithPeers(FEW, settings, count), mostWithPeers(MANY, settings, count));
    }

    private static int mostWithPeers(int size, RumourSettings settings, ToIntFunction<Actions> count) {
        List<Address> peers =
                IntStream.rangeClosed(1, size).mapToObj(Nodes::address).toList();
        Member ann = Member.start(settings);
        int withoutNews = mostInOneTick(ann, peers, count);
        ann.publish(Values.CAKE);
        return Math.max(withoutNews, mostInOneTick(ann, peers, count));
    }

    private static int mostInOneTick(Member ann, List<Address> peers, ToIntFunction<Actions> count) {
        return IntStream.range(0, TICKS)
                .map(tick -> count.applyAsInt(ann.tick(peers)))
                .max()
                .orElseThrow();
    }

    public int growth() {
        return amongMany - amongFew;
    }
}
