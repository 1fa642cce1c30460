package gossipkit.tests.seal.harness;

import gossipkit.tests.Scripts;
import gossipkit.tests.Simplifiable;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/**
 * A generated message on its way to the gate under test.
 *
 * @param forged whether mallory has changed what it says
 * @param from who brings it
 * @param origin who has sealed it
 * @param ahead how far its number is above the highest so far of its origin; 0 or less for an earlier one
 * @param waitMillis how much time passes before
 */
public record Delivery(boolean forged, String from, String origin, int ahead, int waitMillis)
        implements Simplifiable<Delivery> {

    private static final int LENGTH_MAX = 40;

    /**
     * Up to forty messages.
     *
     * @param forged whether some are forged
     * @param neighbours who may bring them; forged ones are always brought by mallory
     * @param origins who may have sealed them
     * @param ahead the numbers that they may have, see {@link #ahead}
     * @param waits how much time may pass before each, in milliseconds
     */
    public static Arbitrary<List<Delivery>> some(
            Arbitrary<Boolean> forged,
            List<String> neighbours,
            List<String> origins,
            Arbitrary<Integer> ahead,
            Arbitrary<Integer> waits) {
        Arbitrary<Delivery> delivery = Combinators.combine(
                        forged, Arbitraries.of(neighbours), Arbitraries.of(origins), ahead, waits)
                .as((isForged, from, origin, number, wait) ->
                        new Delivery(isForged, isForged ? Scene.MALLORY : from, origin, number, wait));
        return Scripts.uniform(delivery, LENGTH_MAX);
    }

    @Override
    public List<Delivery> simpler() {
        return List.of(
                new Delivery(false, from, origin, ahead, waitMillis),
                new Delivery(forged, Scene.BOB, origin, ahead, waitMillis),
                new Delivery(forged, from, Scene.BOB, ahead, waitMillis),
                new Delivery(forged, from, origin, 1, waitMillis),
                new Delivery(forged, from, origin, ahead, 0));
    }
}
