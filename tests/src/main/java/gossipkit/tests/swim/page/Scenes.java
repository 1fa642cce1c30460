package gossipkit.tests.swim.page;

import gossipkit.sim.ProtocolCrash;
import gossipkit.swim.GossipConfig;
import gossipkit.tests.Subject;
import gossipkit.tests.swim.harness.CrashBlame;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Plays a property in a quiet cluster, then with each kind of message and each past, and then with company. The simplest
 * run comes first, so a failure has only what it needs.
 */
final class Scenes {

    private final int task;
    private final GossipConfig config;
    private final int members;
    private final Consumer<Scene> property;
    private Scene last;

    private Scenes(int task, GossipConfig config, int members, Consumer<Scene> property) {
        this.task = task;
        this.config = config;
        this.members = members;
        this.property = property;
    }

    /** Plays all runs. node1 begins among so many ALIVE members, itself included. */
    static void play(int task, GossipConfig config, int members, Consumer<Scene> property) {
        Scenes scenes = new Scenes(task, config, members, property);
        scenes.runEachKindAndPast();
        scenes.runInCompany();
    }

    static void playWithoutCompany(int task, GossipConfig config, int members, Consumer<Scene> property) {
        new Scenes(task, config, members, property).runEachKindAndPast();
    }

    /** Plays only the {@linkplain Variation#PLAIN plain} run. */
    static void playQuietly(int task, GossipConfig config, int members, Consumer<Scene> property) {
        new Scenes(task, config, members, property).run(Variation.PLAIN);
    }

    /** All runs take about ten times the calls of one, so a property with many tries has them only in some. */
    static void playQuietlyUnless(
            boolean playsAll, int task, GossipConfig config, int members, Consumer<Scene> property) {
        if (playsAll) {
            play(task, config, members, property);
        } else {
            playQuietly(task, config, members, property);
        }
    }

    /** The plain run shows which of the two the property depends on. */
    private void runEachKindAndPast() {
        run(Variation.PLAIN);
        List<Kind> carriers = last.usesCarrier() ? Kind.carriersUpTo(task) : List.of(Variation.PLAIN.carrier());
        List<Past> pasts = last.usesPast() ? Past.upTo(task) : List.of(Variation.PLAIN.past());
        for (Kind carrier : carriers) {
            for (Past past : pasts) {
                Variation variation = new Variation(carrier, past, Set.of());
                if (!variation.equals(Variation.PLAIN)) {
                    run(variation);
                }
            }
        }
    }

    private void runInCompany() {
        for (Set<Circumstance> company : Circumstance.deal(task, Subject.seedFor("company"))) {
            try {
                run(Variation.in(company));
            } catch (AssertionError | ProtocolCrash failure) {
                // The report shows the last run, which fails again unless the class is not deterministic.
                run(Variation.in(shrunk(company)));
                throw failure;
            }
        }
    }

    private void run(Variation variation) {
        try {
            CrashBlame.play(task, blame -> judge(new Scene(task, config, members, variation, blame)));
        } catch (AssertionError | ProtocolCrash failure) {
            variation.notes().forEach(failure::addSuppressed);
            throw failure;
        }
    }

    /** An assertion is about the last step, unless it blames another one itself. */
    private void judge(Scene scene) {
        last = scene;
        try {
            property.accept(scene);
        } catch (AssertionError failure) {
            throw scene.log.lastStep().blame(failure);
        }
    }

    private Set<Circumstance> shrunk(Set<Circumstance> company) {
        Set<Circumstance> needed = EnumSet.copyOf(company);
        for (Circumstance circumstance : List.copyOf(company)) {
            needed.remove(circumstance);
            if (!fails(needed)) {
                needed.add(circumstance);
            }
        }
        return needed;
    }

    private boolean fails(Set<Circumstance> company) {
        try {
            run(Variation.in(company));
            return false;
        } catch (AssertionError | ProtocolCrash failure) {
            return true;
        }
    }
}
