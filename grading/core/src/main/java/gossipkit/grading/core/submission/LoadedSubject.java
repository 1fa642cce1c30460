package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Part;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * A subject that was found, compiled, found free of forbidden uses, and loaded.
 *
 * @param name as reports write it: {@code exercise}, {@code solution}, {@code mutant:ID}, or the last part of a path
 * @param lab what it is an answer to
 * @param isolation where its objects run
 * @param instances makes its objects
 * @param bonus its second class
 * @param budget what it may use up in a grade
 * @param origin what it was made from; empty if it was not loaded from sources
 */
public record LoadedSubject(
        String name,
        Lab lab,
        Isolation isolation,
        Instances instances,
        Bonus<Instances> bonus,
        Budget budget,
        Optional<SubjectOrigin> origin)
        implements AutoCloseable {

    /** One whose sources are not known. */
    public LoadedSubject(
            String name, Lab lab, Isolation isolation, Instances instances, Bonus<Instances> bonus, Budget budget) {
        this(name, lab, isolation, instances, bonus, budget, Optional.empty());
    }

    /** One in this process, without the second class, that has used up nothing yet. */
    public LoadedSubject(String name, Lab lab, Instances instances) {
        this(name, lab, Isolation.NONE, instances, Bonus.none(), new Budget());
    }

    /** Loads what those sources were compiled to. */
    public static LoadedSubject from(SubjectOrigin origin) throws Ungradable {
        LoadedSubject loaded = origin.loader().load(origin.compiled());
        return new LoadedSubject(
                loaded.name,
                loaded.lab,
                loaded.isolation,
                loaded.instances,
                loaded.bonus,
                loaded.budget,
                Optional.of(origin));
    }

    /** This subject, of which no changed copy can be loaded. */
    public LoadedSubject withoutOrigin() {
        return new LoadedSubject(name, lab, isolation, instances, bonus, budget);
    }

    /** What makes the objects of that part. Ask for the bonus only if the subject has a usable one. */
    public Instances instancesOf(Part part) {
        return part == lab.exercise() ? instances : bonus.usable().orElseThrow();
    }

    /** This subject with a wrapper around each part, if its calls pass the grader. */
    public LoadedSubject wrapped(BiFunction<Instances, Part, Instances> wrapper) {
        Instances ofBase = instances.wrapped(own -> wrapper.apply(own, lab.exercise()));
        if (ofBase == instances) {
            return this;
        }
        Bonus<Instances> ofBonus =
                bonus.map(own -> wrapper.apply(own, lab.bonus().orElseThrow()));

        return new LoadedSubject(name, lab, isolation, ofBase, ofBonus, budget);
    }

    /** How many round trips through a pipe it has cost so far, with its bonus. */
    public long roundTrips() {
        return instances.roundTrips()
                + bonus.usable().map(Instances::roundTrips).orElse(0L);
    }

    /** Hidden or visible checks run next, see {@link Instances#prepareFor}. */
    public void prepareFor(boolean hidden) {
        instances.prepareFor(hidden);
        bonus.usable().ifPresent(second -> second.prepareFor(hidden));
    }

    /** Another task begins, with a budget of its own. */
    public void beginTask() {
        instances.beginTask();
        bonus.usable().ifPresent(Instances::beginTask);
        budget.beginTask();
    }

    /** A run is over, see {@link Instances#endRun()}. */
    public void endRun() {
        instances.endRun();
        bonus.usable().ifPresent(Instances::endRun);
    }

    /** A run was given up, see {@link Instances#abandonRun()}. */
    public void abandonRun() {
        budget.noteLimit();
        budget.hangs().add();
        instances.abandonRun();
        bonus.usable().ifPresent(Instances::abandonRun);
    }

    @Override
    public void close() {
        instances.close();
        bonus.usable().ifPresent(Instances::close);
    }
}
