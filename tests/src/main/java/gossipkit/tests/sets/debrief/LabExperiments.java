package gossipkit.tests.sets.debrief;

import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import gossipkit.tests.Experiments;
import gossipkit.tests.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The debrief of "sets": shows the cost of a lost delta (one call's change), and two cases that need coordination. */
public final class LabExperiments implements Experiments {

    private static final int ELEMENTS = 200;

    @Override
    public List<Experiment> all() {
        return List.of(
                new Experiment("One lost delta", LabExperiments::lostDelta),
                new Experiment("The last ticket", LabExperiments::lastTicket),
                new Experiment("Two people replace the milk", LabExperiments::twoReplacements));
    }

    private static List<String> lostDelta() {
        SetReplica a = replica("a");
        SetReplica b = replica("b");
        IntStream.rangeClosed(1, ELEMENTS)
                .mapToObj(number -> a.add("item " + number))
                .toList()
                .subList(1, ELEMENTS)
                .forEach(b::merge);
        List<String> lines = new ArrayList<>(List.of("a: " + size(a), "b, without the first delta: " + size(b)));
        b.merge(a.state());
        lines.add("b, after a whole state: " + size(b));
        return lines;
    }

    private static String size(SetReplica replica) {
        SetState state = replica.state();
        return replica.elements().size() + " elements, clock " + state.clock() + ", "
                + state.cloud().size() + " dots in the cloud";
    }

    private static List<String> lastTicket() {
        SetReplica a = replica("a");
        SetReplica b = replica("b");
        b.merge(a.increment());
        String first = "a " + sell(a);
        String second = "b " + sell(b);
        exchange(a, b);
        return List.of(first, second, "tickets left after both have merged: a " + a.counter() + ", b " + b.counter());
    }

    private static String sell(SetReplica shop) {
        long left = shop.counter();
        if (left <= 0) {
            return "counts " + left + ", and sells nothing";
        }
        shop.decrement();
        return "counts " + left + ", and sells a ticket";
    }

    private static List<String> twoReplacements() {
        SetReplica a = replica("a");
        SetReplica b = replica("b");
        b.merge(a.add("milk"));
        a.remove("milk");
        a.add("oat milk");
        b.remove("milk");
        b.add("soy milk");
        String before = carts(a, b);
        exchange(a, b);
        return List.of("before they merge: " + before, "after both have merged: " + carts(a, b));
    }

    private static String carts(SetReplica a, SetReplica b) {
        return "a " + new TreeSet<>(a.elements()) + ", b " + new TreeSet<>(b.elements());
    }

    private static void exchange(SetReplica a, SetReplica b) {
        a.merge(b.state());
        b.merge(a.state());
    }

    private static SetReplica replica(String id) {
        return Subject.make(SetReplica.class, id);
    }
}
