package gossipkit.tests.simulation;

import gossipkit.sim.Cluster;
import gossipkit.sim.ProtocolAdapter;
import gossipkit.sim.SimulationSettings;
import gossipkit.tests.TracedRun;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is special to the clusters of a protocol lab. The card of the lab names the class that implements this; it has a
 * constructor without arguments.
 *
 * @param <P> the interface of a member
 */
public interface SimulatedLab<P> {

    /** The settings of the protocol, as they are unless a user says otherwise. Each part is an option of the command. */
    Record settings();

    /** What some of the settings mean, by their names: a sentence each. */
    default Map<String, String> meanings() {
        return Map.of();
    }

    /** The settings in a few words. */
    default String text(Record settings) {
        return Settings.text(settings);
    }

    /**
     * Those settings with another value in one part.
     *
     * @throws IllegalArgumentException if they do not go together
     */
    default Record with(Record settings, String part, Object value) {
        return Settings.with(settings, part, value);
    }

    /**
     * Those settings for a cluster of that size. Override it if a setting is limited by the size, as a number of liars
     * is, or if its default depends on the size.
     *
     * @throws IllegalArgumentException if they do not fit; its message tells the user which option to change
     */
    default Record fitted(Record settings, int members) {
        return settings;
    }

    /** The length of a run, unless a user says otherwise. */
    default Duration length(Duration usual) {
        return usual;
    }

    /** Sizes, latency and faults of the network, as they are unless a user says otherwise. */
    default SimulationSettings network(SimulationSettings usual) {
        return usual;
    }

    /**
     * The same lab with rounds as courses count them, if they are simpler: all members have their turns at the same
     * instant, just after the end of a round.
     */
    default SimulatedLab<P> inStep() {
        return this;
    }

    /**
     * The same lab for the page of a check's run. That run does not follow {@link #script}, and only its trace is left:
     * {@link Watcher#called} is never called.
     */
    default SimulatedLab<P> forReplay() {
        return this;
    }

    /** One round, in which each member has its turn once. */
    Duration round(Record settings);

    /** The length of a round in a run with that header of its trace, which tells only what is not as usual. */
    default Duration roundOf(String header) {
        return round(settings());
    }

    /**
     * How hosts call the members.
     *
     * @param members how many there are
     * @param maker makes the members of the subject
     */
    ProtocolAdapter<P> adapter(Record settings, int members, Maker maker);

    /** What the applications do in a run, beside the faults that a user asks for. */
    Script script(Cluster<P> cluster, Record settings);

    /** How a page shows all this. */
    Picture picture();

    /** What a page counts at each member. The watcher reports the counts with {@link Board#tally}. */
    default List<Tally> tallies() {
        return List.of();
    }

    /**
     * Follows a run.
     *
     * @param members the names of all members, in the order of their numbers
     * @param board told what each member is, and how it stands to others, as soon as it changes
     */
    Watcher<P> watcher(List<String> members, Board board);

    /** As {@link #watcher}, for tables of numbers. */
    default Watcher<P> census(List<String> members) {
        return watcher(members, Board.NONE);
    }

    /** What an application did with that call, in a few words; nothing if it is not worth a mark on the time line. */
    default Optional<String> mark(String call) {
        return Optional.empty();
    }

    /** How messages are told. */
    default TracedRun.Words words() {
        return new TracedRun.Words() {};
    }
}
