package gossipkit.tests.swim.page;

import gossipkit.sim.ProtocolCrash;
import gossipkit.swim.GossipConfig;
import gossipkit.tests.Subject;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Plays a property in a quiet cluster, and then with company. A failure keeps only the company that it needs. */
final class Scenes {

    private Scenes() {}

    static void playQuietly(int task, GossipConfig config, int members, Consumer<Scene> property) {
        play(new Scene(task, config, members, Set.of()), property);
    }

    /** Company takes five times the calls, so a property with many tries has it only in some. */
    static void playQuietlyUnless(
            boolean hasCompany, int task, GossipConfig config, int members, Consumer<Scene> property) {
        if (hasCompany) {
            play(task, config, members, property);
        } else {
            playQuietly(task, config, members, property);
        }
    }

    /** node1 begins among so many ALIVE members, itself included. */
    static void play(int task, GossipConfig config, int members, Consumer<Scene> property) {
        Consumer<Set<Circumstance>> run = company -> {
            try {
                play(new Scene(task, config, members, company), property);
            } catch (AssertionError | ProtocolCrash failure) {
                company.forEach(circumstance -> failure.addSuppressed(circumstance.asNote()));
                throw failure;
            }
        };
        run.accept(Set.of());
        for (Set<Circumstance> company : Circumstance.deal(task, Subject.seedFor("company"))) {
            try {
                run.accept(company);
            } catch (AssertionError | ProtocolCrash failure) {
                // The report shows the last run, which fails again unless the class is not deterministic.
                run.accept(shrunk(company, run));
                throw failure;
            }
        }
    }

    /** An assertion is about the last step, unless it blames another one itself. */
    private static void play(Scene scene, Consumer<Scene> property) {
        try {
            property.accept(scene);
        } catch (AssertionError failure) {
            throw scene.log.lastStep().blame(failure);
        }
    }

    private static Set<Circumstance> shrunk(Set<Circumstance> company, Consumer<Set<Circumstance>> run) {
        Set<Circumstance> needed = EnumSet.copyOf(company);
        for (Circumstance circumstance : List.copyOf(company)) {
            needed.remove(circumstance);
            if (!fails(needed, run)) {
                needed.add(circumstance);
            }
        }
        return needed;
    }

    private static boolean fails(Set<Circumstance> company, Consumer<Set<Circumstance>> run) {
        try {
            run.accept(company);
            return false;
        } catch (AssertionError | ProtocolCrash failure) {
            return true;
        }
    }
}
