package gossipkit.tests.rumour.harness;

import static gossipkit.tests.rumour.harness.Values.CAKE;
import static gossipkit.tests.rumour.harness.Values.RAIN;
import static gossipkit.tests.rumour.harness.Values.SOUP;

import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.rumour.RumourSettings;
import gossipkit.rumour.Rumours;
import gossipkit.sim.BudgetExhausted;
import gossipkit.sim.Cluster;
import gossipkit.sim.Step;
import gossipkit.tests.Measurement;
import gossipkit.tests.Subject;
import gossipkit.tests.protocol.Roles;
import gossipkit.tests.protocol.SimulatedGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** How news has spread in a group, seen from outside: who delivered what, and when rumours were sent. */
public final class Spread {

    private static final int HEARING_SECONDS_MAX = 200;
    private static final int TALKING_SECONDS_MAX = 30;

    /** Each member has two pull ticks and four push ticks in this time. */
    private static final int SILENCE_SECONDS = 6;

    /** A correct group needs fewer than 3,000, even if it takes all the time that it is given. */
    private static final long EVENTS_MAX = 20_000;

    private static final double FAULTS = 0.2;

    private record Delivery(String member, Rumour rumour) {}

    private record Copy(long atMillis, Rumour rumour) {}

    private final String text;
    private final Cluster<Rumours> cluster;
    private final List<Rumour> published = new ArrayList<>();
    private final List<Delivery> deliveries = new ArrayList<>();
    private final List<Copy> copies = new ArrayList<>();

    private Spread(String text, int members, RumourSettings settings, double duplication) {
        this.text = text;
        this.cluster = new SimulatedGroup<>(
                        RumourAdapter.of(
                                (self, random, clock) -> Subject.make(Rumours.class, settings, random, clock),
                                settings,
                                members,
                                false),
                        SimulatedGroup.calm(members, 0)
                                .withDuplication(duplication)
                                .withEventBudget(EVENTS_MAX),
                        Roles.honest())
                .watch(this::observe)
                .cluster();
    }

    /** One rumour among three members, without faults. What goes wrong here is easy to follow. */
    public static Spread calm() {
        Spread spread = new Spread(
                "3 members and 1 rumour", 3, RumourSettings.defaults().withCoolAfter(2), 0);
        return spread.play(() -> spread.publish(1, CAKE));
    }

    /**
     * More rumours than a Push holds. node1 is down for good. While the others talk, messages are lost, and node6 is cut
     * off. So node6 can hear only by asking, and only of rumours that are cold.
     */
    public static Spread faulty() {
        Spread spread = new Spread(
                "6 members and 3 rumours; node1 is down, node6 is cut off at first",
                6,
                RumourSettings.defaults().withMaxRumours(2),
                FAULTS);
        return spread.play(() -> {
            spread.cluster.crash(1);
            spread.cluster.partition(Set.of(6));
            spread.cluster.setLoss(FAULTS);
            spread.publish(2, CAKE);
            spread.publish(2, SOUP);
            spread.cluster.runFor(RumourAdapter.TICK.multipliedBy(SILENCE_SECONDS));
            spread.publish(5, RAIN);
            spread.runUntilQuiet();
            spread.cluster.heal();
            spread.cluster.setLoss(0);
        });
    }

    private Spread play(Runnable beginning) {
        try {
            beginning.run();
            runUntil(() -> missing().isEmpty(), HEARING_SECONDS_MAX);
            runUntilQuiet();
            return this;
        } catch (BudgetExhausted flood) {
            // The run ends here, and is measured as it is.
            return this;
        }
    }

    private void publish(int node, Rumour rumour) {
        published.add(rumour);
        cluster.call(node, "publish(" + rumour + ")", member -> member.publish(rumour));
    }

    private void runUntilQuiet() {
        cluster.runFor(RumourAdapter.TICK.multipliedBy(SILENCE_SECONDS));
        runUntil(() -> lastCopies().isEmpty(), TALKING_SECONDS_MAX - SILENCE_SECONDS);
    }

    private void runUntil(BooleanSupplier done, int secondsMax) {
        for (int second = 0; second < secondsMax && !done.getAsBoolean(); second++) {
            cluster.runFor(RumourAdapter.TICK);
        }
    }

    private void observe(Step<Rumours> step) {
        Actions actions = new Actions(step.actions());
        actions.delivered().forEach(rumour -> deliveries.add(new Delivery(step.member(), rumour)));
        actions.messages(Push.class)
                .forEach(push -> push.rumours().forEach(rumour -> copies.add(new Copy(step.atMillis(), rumour))));
    }

    /** How often a running member has not delivered a rumour as it was published. */
    public Measurement missingDeliveries() {
        return measure(
                "missing deliveries", missing().stream().map(Delivery::rumour).toList());
    }

    /** How often a member has delivered a rumour again. */
    public Measurement repeatedDeliveries() {
        List<Delivery> repeated = new ArrayList<>(deliveries);
        deliveries.stream().distinct().forEach(repeated::remove);
        return measure(
                "repeated deliveries", repeated.stream().map(Delivery::rumour).toList());
    }

    /** How many rumours were still sent at the end. */
    public Measurement lateCopies() {
        return measure("copies of rumours sent in the last " + SILENCE_SECONDS + " s", lastCopies());
    }

    private List<Delivery> missing() {
        return IntStream.rangeClosed(1, cluster.size())
                .filter(cluster::isRunning)
                .mapToObj(cluster::name)
                .flatMap(member -> published.stream().map(rumour -> new Delivery(member, rumour)))
                .filter(due -> !deliveries.contains(due))
                .toList();
    }

    private List<Rumour> lastCopies() {
        long since = cluster.nowMillis()
                - RumourAdapter.TICK.multipliedBy(SILENCE_SECONDS).toMillis();
        return copies.stream()
                .filter(copy -> copy.atMillis() > since)
                .map(Copy::rumour)
                .toList();
    }

    private Measurement measure(String what, List<Rumour> cases) {
        long seconds = cluster.nowMillis() / RumourAdapter.TICK.toMillis();
        Measurement all = Measurement.of(what + ", in a run of " + seconds + " s with " + text, cases.size());
        return cases.isEmpty() ? all : all.about(cases.get(0).id());
    }
}
