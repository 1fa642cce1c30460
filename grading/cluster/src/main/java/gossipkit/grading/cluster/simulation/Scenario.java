package gossipkit.grading.cluster.simulation;

import gossipkit.grading.core.base.UsageError;
import gossipkit.sim.SimulationSettings;
import gossipkit.sim.Sites;
import gossipkit.tests.simulation.SimulatedLab;
import gossipkit.tests.swim.simulation.PoolSimulation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * All that a run is ruled by.
 *
 * @param lab whose members take part
 * @param settings of the cluster, its network and its members, with the seed
 * @param faults what happens in the course of it, in the order of the keys and as given
 * @param length how long it lasts
 * @param sites the data centres, if the members are not all in one place
 * @param changes each setting that differs from its default, and each fault, as the user wrote it
 */
public record Scenario(
        SimulatedLab<?> lab,
        SimulationSettings settings,
        List<Fault> faults,
        Duration length,
        Optional<Sites> sites,
        List<Said> changes) {

    /** The most members: each may know each, and what each believes of each is counted, which takes memory. */
    public static final int MEMBERS_MAX = 5_000;

    private static final Duration LENGTH_MAX = Duration.ofHours(10_000);
    private static final int MEMBERS = 50;
    private static final Duration LENGTH = Duration.ofSeconds(60);

    /** Copies the list. */
    public Scenario {
        faults = List.copyOf(faults);
    }

    /**
     * Makes a scenario of what a user said.
     *
     * @param lab whose members take part
     * @param said in any order; of what cannot be repeated, the last holds
     * @throws UsageError if something of it cannot be, with the place where it was said
     */
    public static Scenario of(SimulatedLab<?> lab, List<Said> said) {
        SimulationSettings usual = lab.network(SimulationSettings.of(MEMBERS, 1).withEventBudget(Long.MAX_VALUE));
        Scenario scenario = new Scenario(
                lab, usual.withConfig(lab.settings()), List.of(), lab.length(LENGTH), Optional.empty(), List.of());
        for (Key key : Key.all()) {
            for (Said one : holding(key, said)) {
                scenario = scenario.with(one, said).noting(one, scenario);
            }
        }
        holding(ScenarioKey.NODES, said).forEach(scenario::requireSameSize);
        return scenario.fitted();
    }

    private Scenario noting(Said one, Scenario before) {
        if (equals(before)) {
            return this;
        }
        List<Said> more = Stream.concat(changes.stream(), Stream.of(one)).toList();
        return new Scenario(lab, settings, faults, length, sites, more);
    }

    private Scenario fitted() {
        try {
            return with(all -> all.withConfig(lab.fitted(config(), all.members())));
        } catch (IllegalArgumentException e) {
            throw new UsageError(e.getMessage());
        }
    }

    /** Sites with sizes of their own decide how many members there are. */
    private void requireSameSize(Said nodes) {
        int count = Quantities.whole(nodes.value().strip());
        if (count != settings.members()) {
            throw new UsageError(nodes.where() + ": " + count + ", but the sites have " + settings.members()
                    + " members: leave out either this number or the sizes of the sites");
        }
    }

    private static List<Said> holding(Key key, List<Said> said) {
        List<Said> all =
                said.stream().filter(one -> one.key().word().equals(key.word())).toList();
        return key.isRepeatable() || all.isEmpty() ? all : all.subList(all.size() - 1, all.size());
    }

    private Scenario with(Said one, List<Said> all) {
        try {
            return read(one);
        } catch (IllegalArgumentException e) {
            return afterAnotherSetting(one, all)
                    .orElseThrow(() -> new UsageError(one.where() + ": " + Quantities.asWritten(e.getMessage())));
        }
    }

    /** A setting may be limited by one that is read later: a short probe interval by the timeout that goes with it. */
    private Optional<Scenario> afterAnotherSetting(Said one, List<Said> all) {
        return SettingKey.all().stream()
                .flatMap(key -> holding(key, all).stream())
                .flatMap(other -> tried(other)
                        .flatMap(changed -> changed.noting(other, this).tried(one))
                        .stream())
                .findFirst();
    }

    private Optional<Scenario> tried(Said one) {
        try {
            return Optional.of(read(one));
        } catch (IllegalArgumentException refused) {
            return Optional.empty();
        }
    }

    private Scenario read(Said one) {
        return one.key().reader().apply(this, one.value().strip());
    }

    /** The same with another seed. */
    public Scenario withSeed(long seed) {
        return with(all -> all.withSeed(seed));
    }

    /** Whether each site is a pool of its own, with bridges to the others. */
    public boolean hasPools() {
        return lab instanceof PoolSimulation;
    }

    /** One round. */
    public Duration round() {
        return lab.round(config());
    }

    /** The settings of the members. */
    public Record config() {
        return settings.config().orElseThrow();
    }

    Scenario with(UnaryOperator<SimulationSettings> change) {
        return new Scenario(lab, change.apply(settings), faults, length, sites, changes);
    }

    Scenario withSites(Sites value) {
        return new Scenario(lab, settings.withMembers(value.members()), faults, length, Optional.of(value), changes);
    }

    /** With the members of another simulation, and the settings that are usual there. */
    Scenario withLab(SimulatedLab<?> other) {
        return new Scenario(other, settings.withConfig(other.settings()), faults, length, sites, changes);
    }

    Scenario withConfig(String part, Object value) {
        return with(all -> all.withConfig(lab.with(config(), part, value)));
    }

    Scenario withLength(Duration value) {
        if (value.isZero()) {
            throw new IllegalArgumentException("the run must be longer than 0s");
        }
        if (value.compareTo(LENGTH_MAX) > 0) {
            throw new IllegalArgumentException("the run is too long: at most " + LENGTH_MAX.toHours() + "h");
        }
        return new Scenario(lab, settings, faults, value, sites, changes);
    }

    Scenario with(Fault fault) {
        fault.requireWithin(settings.members(), length);
        List<Fault> more = Stream.concat(faults.stream(), Stream.of(fault)).toList();
        return new Scenario(lab, settings, more, length, sites, changes);
    }
}
