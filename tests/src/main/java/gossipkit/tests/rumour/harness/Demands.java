package gossipkit.tests.rumour.harness;

import static gossipkit.tests.Demands.demand;
import static gossipkit.tests.Demands.demandEqual;

import gossipkit.net.Address;
import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourAction.Send;
import gossipkit.rumour.RumourMessage;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** What a check insists on. */
public final class Demands {

    private Demands() {}

    /**
     * The call should have delivered those rumours, each once, and no others.
     *
     * @param rule the rule that demands it
     * @param rumours in any order
     */
    public static void demandDelivered(String rule, Actions actions, Rumour... rumours) {
        demandEqual(rule, "a Deliver for each of", ids(Arrays.stream(rumours)), ids(actions.delivered().stream()));
    }

    private static List<String> ids(Stream<Rumour> rumours) {
        return rumours.map(Rumour::id).sorted().toList();
    }

    /**
     * The call should have sent no message of that kind.
     *
     * @param rule the rule that demands it
     */
    public static void demandNo(String rule, Class<? extends RumourMessage> kind, Actions actions) {
        demand(rule, actions.sends(kind).isEmpty(), "no " + kind.getSimpleName(), actions);
    }

    /**
     * The call should have sent that message, and no other of its kind.
     *
     * @param rule the rule that demands it
     */
    public static void demandSent(String rule, Actions actions, Address to, RumourMessage message) {
        String expected = new Actions(List.of(new Send(to, message))).toString();
        String found = new Actions(actions.sends(message.getClass())).toString();
        demandEqual(rule, "what is sent", expected, found);
    }

    /**
     * Each peer should have been drawn about as often as any other. By Hoeffding's inequality, a fair draw fails this
     * with a probability below 10<sup>-12</sup>.
     *
     * @param rule the rule that demands it
     * @param drawn who was drawn, of all {@link Values#PEERS}
     * @param draws how many draws there were
     * @param each how many peers were drawn in each
     */
    public static void demandFair(String rule, List<Address> drawn, int draws, int each) {
        int peers = Values.PEERS.size();
        double deviationMax = Math.sqrt(Math.log(2e12 * peers) / (2.0 * draws));
        long usual = (long) draws * each / peers;
        for (Address peer : Values.PEERS) {
            int times = Collections.frequency(drawn, peer);
            demand(
                    rule,
                    Math.abs(times - usual) < deviationMax * draws,
                    Values.nameOf(peer) + " to be chosen about " + usual + " times in " + draws + " ticks",
                    times == 1 ? "once" : times + " times");
        }
    }
}
