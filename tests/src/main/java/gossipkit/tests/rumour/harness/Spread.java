package gossipkit.tests.rumour.harness;

import static gossipkit.tests.rumour.harness.Values.CAKE;
import static gossipkit.tests.rumour.harness.Values.RAIN;
import static gossipkit.tests.rumour.harness.Values.SOUP;

import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourMessage.Known;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.rumour.RumourSettings;
import gossipkit.rumour.Rumours;
import gossipkit.sim.Cluster;
import gossipkit.sim.Step;
import gossipkit.tests.Measurement;
import gossipkit.tests.Subject;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.protocol.Roles;
import gossipkit.tests.protocol.SimulatedGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Runs a group for the guarantees of "rumour", and records who delivers what, and which rumours are still sent. */
public final class Spread {

    private static final int DELIVERY_SECONDS_MAX = 200;
    private static final int COOLING_SECONDS_MAX = 30;

    /** Each member has four pull ticks and eight push ticks in this time. */
    private static final int SILENCE_SECONDS = 12;

    /** Enough for a pull tick and two push ticks of each member, and for the answers. */
    private static final int ROUND_SECONDS = 4;

    private static final int BURST_SIZE = 70;

    /** Enough for a subject that passes on only one rumour of the burst in each round. */
    private static final int BURST_SECONDS_MAX = 600;

    private static final Rumour BUS = Values.rumour("bus", Duration.ofMillis(4_500));
    private static final Rumour SALE = Values.rumour("sale", Duration.ofMillis(35_500));

    /** A correct group needs fewer than 5,000, even if it takes all the time that it is given. */
    private static final long EVENTS_MAX = 20_000;

    private record RumourAt(String member, Rumour rumour) {}

    private final String text;
    private final SimulatedGroup<Rumours> group;
    private final Cluster<Rumours> cluster;
    private final List<Rumour> published = new ArrayList<>();
    private final Set<RumourAt> deliveries = new HashSet<>();
    private final Set<RumourAt> sinceRestart = new HashSet<>();
    private final List<RumourAt> repeated = new ArrayList<>();
    private final List<RumourAt> pushed = new ArrayList<>();

    /** {@code text} describes the run in a report. {@code duplication} is the chance that a message arrives twice. */
    private Spread(String text, int members, RumourSettings settings, double duplication) {
        this.text = text;
        this.group = new SimulatedGroup<>(
                        RumourAdapter.of(
                                (self, random, clock) -> Subject.make(Rumours.class, settings, random, clock),
                                settings,
                                members,
                                false),
                        SimulatedGroup.calm(members, 0)
                                .withDuplication(duplication)
                                .withEventBudget(EVENTS_MAX),
                        Roles.honest())
                .blameEndlessRunOn("H3.messages-come-to-an-end", "messages that come to an end")
                .limitChains()
                .watch(this::observe);
        this.cluster = group.cluster();
    }

    /** Spreads one rumour among three members without faults, so that a failure is easy to follow. */
    public static Spread calm() {
        Spread spread = new Spread(
                "3 members and 1 rumour", 3, RumourSettings.defaults().withCoolAfter(2), 0);
        return spread.play(() -> spread.publish(1, CAKE));
    }

    /** A push tick causes exactly coolAfter Knowns. So if a late Known makes a subject push again, it never stops. */
    public static Spread lateKnown() {
        RumourSettings settings = RumourSettings.defaults().withCoolAfter(2);
        Spread spread = new Spread("3 members, 1 rumour and a late copy of a Known", 3, settings, 0);
        return spread.play(() -> {
            spread.publish(1, CAKE);
            spread.runFor(SILENCE_SECONDS);
            spread.cluster.deliver(2, 1, new Known(Set.of(CAKE.id())));
        });
    }

    /** All Knowns come from one peer. The first Push that reaches node2 has a known rumour between two new ones. */
    public static Spread pair() {
        Spread spread = new Spread("2 members that lose messages at first", 2, RumourSettings.defaults(), 0);
        return spread.play(() -> {
            spread.cluster.cut(1, 2);
            spread.publish(1, CAKE);
            spread.publish(2, RAIN);
            spread.runFor(ROUND_SECONDS);
            spread.publish(1, SOUP);
            spread.cluster.heal();
            spread.cluster.cut(2, 1);
            spread.runFor(ROUND_SECONDS);
        });
    }

    /** More rumours than a Push holds, and each message arrives twice. node6 can hear only by asking for cold rumours. */
    public static Spread faulty() {
        RumourSettings settings = RumourSettings.defaults().withMaxRumours(2);
        Spread spread = new Spread("6 members, of which node1 is down and node6 is cut off at first", 6, settings, 1);
        return spread.play(() -> {
            spread.cluster.crash(1);
            spread.cluster.partition(Set.of(6));
            spread.publish(2, CAKE);
            spread.publish(2, SOUP);
            spread.runFor(SILENCE_SECONDS);
            spread.publish(5, RAIN);
            spread.runFor(COOLING_SECONDS_MAX);
        });
    }

    /** Many rumours with one text, over a link that is slower than a tick and fails in the middle of them. */
    public static Spread burst() {
        Spread spread = new Spread(
                // fanout, coolAfter, pullEvery, maxRumours
                "2 members, a slow link and " + BURST_SIZE + " rumours at once", 2, new RumourSettings(1, 1, 4, 25), 0);
        return spread.play(() -> {
            spread.cluster.slow(2, Duration.ofMillis(1_200));
            Values.rumours(BURST_SIZE).forEach(news -> spread.publish(1, new Rumour(news.id(), news.expires(), "")));
            spread.runFor(2);
            spread.cluster.partition(Set.of(2));
            spread.publish(2, CAKE);
            spread.runFor(ROUND_SECONDS);
            spread.cluster.heal();
            for (int second = 0; second < BURST_SECONDS_MAX && !spread.pushed.isEmpty(); second += ROUND_SECONDS) {
                spread.pushed.clear();
                spread.runFor(ROUND_SECONDS);
            }
        });
    }

    /**
     * Each tick is a pull tick. At first the members hold equally many rumours, but different ones. After its restart,
     * node2 has to ask for what it has had before.
     */
    public static Spread restart() {
        RumourSettings settings = RumourSettings.defaults().withPullEvery(1);
        Spread spread =
                new Spread("2 members that only pull, of which node2 restarts and must hear all anew", 2, settings, 0);
        return spread.play(() -> {
            spread.publish(1, CAKE);
            spread.publish(2, RAIN);
            spread.runFor(SILENCE_SECONDS);
            spread.restartProcess(2);
            spread.deliveries.retainAll(spread.sinceRestart);
        });
    }

    /**
     * The rumour "bus" expires while it is hot, and while only node1 has "cake". Then a late copy of "bus" arrives.
     * "sale" expires when it is cold. After its restart, node2 names neither in a Pull.
     */
    public static Spread expiring() {
        RumourSettings settings = RumourSettings.defaults().withCoolAfter(6);
        Spread spread = new Spread(
                "2 members, where bus expires after 4.5 s, sale expires after 35.5 s, and then node2 restarts",
                2,
                settings,
                0);
        return spread.play(() -> {
            spread.publish(1, BUS);
            spread.publish(1, SALE);
            spread.runFor(ROUND_SECONDS);
            spread.cluster.cut(1, 2);
            spread.publish(1, CAKE);
            spread.runFor(ROUND_SECONDS);
            spread.cluster.deliver(1, 2, new Push(List.of(BUS)));
            spread.cluster.heal();
            spread.runFor(COOLING_SECONDS_MAX);
            spread.restartProcess(2);
        });
    }

    /** Plays the beginning, heals the network, waits for all deliveries and the cooling, then records late copies. */
    private Spread play(Runnable beginning) {
        beginning.run();
        cluster.heal();
        for (int second = 0; second < DELIVERY_SECONDS_MAX && !missing().isEmpty(); second++) {
            runFor(1);
        }
        runFor(COOLING_SECONDS_MAX);
        pushed.clear();
        runFor(SILENCE_SECONDS);
        return this;
    }

    private void publish(int node, Rumour rumour) {
        published.add(rumour);
        cluster.call(node, "publish(" + rumour + ")", member -> member.publish(rumour));
    }

    private void restartProcess(int node) {
        cluster.restart(node);
        sinceRestart.removeIf(delivery -> delivery.member().equals(cluster.name(node)));
    }

    private void runFor(int seconds) {
        group.runFor(RumourAdapter.TICK.multipliedBy(seconds));
    }

    private void observe(Step<Rumours> step) {
        Actions actions = new Actions(step.actions());
        for (Rumour rumour : actions.delivered()) {
            RumourAt delivery = new RumourAt(step.member(), rumour);
            deliveries.add(delivery);
            if (!sinceRestart.add(delivery)) {
                repeated.add(delivery);
            }
        }
        actions.messages(Push.class)
                .forEach(push -> push.rumours().forEach(rumour -> pushed.add(new RumourAt(step.member(), rumour))));
    }

    /** How often a running member has not delivered a rumour as it was published. */
    public Measurement missingDeliveries() {
        List<RumourAt> missing = missing();
        boolean changed = missing.stream().limit(1).anyMatch(this::hasDeliveredId);
        return measure(
                changed ? "%s delivers %s only with changes" : "%s never delivers %s", "Missing deliveries", missing);
    }

    private boolean hasDeliveredId(RumourAt due) {
        return deliveries.stream()
                .anyMatch(done -> done.member().equals(due.member())
                        && done.rumour().id().equals(due.rumour().id()));
    }

    public Measurement repeatedDeliveries() {
        return measure("%s delivers %s again", "Repeated deliveries", repeated);
    }

    /** How often a rumour that all have heard was still sent at the end. */
    public Measurement lateCopies() {
        List<String> unheard = missing().stream().map(due -> due.rumour().id()).toList();
        List<RumourAt> late = new ArrayList<>(pushed);
        late.removeIf(copy -> unheard.contains(copy.rumour().id()));
        return measure(
                "%s keeps sending %s after all have heard it",
                "Copies sent in the last " + SILENCE_SECONDS + " s", late);
    }

    private List<RumourAt> missing() {
        return Nodes.running(cluster).stream()
                .map(cluster::name)
                .flatMap(member -> published.stream().map(rumour -> new RumourAt(member, rumour)))
                .filter(due -> !deliveries.contains(due))
                .toList();
    }

    /** @param example describes the first case, with placeholders for its member and its rumour */
    private Measurement measure(String example, String what, List<RumourAt> cases) {
        if (cases.isEmpty()) {
            return Measurement.of(what, 0);
        }
        String id = cases.get(0).rumour().id();
        String found = example.formatted(cases.get(0).member(), id) + ", in a run with " + text + ". " + what;
        return Measurement.of(found, cases.size()).about(id);
    }
}
