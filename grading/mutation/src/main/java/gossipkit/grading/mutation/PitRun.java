package gossipkit.grading.mutation;

import gossipkit.grading.core.analysis.MutationAnalysis;
import gossipkit.grading.core.analysis.Tapes;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Bonus;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.ArrayList;
import java.util.List;

/** Runs the checks on PIT's mutants of one reference or variant, in this process and under a grade's limits. */
final class PitRun {

    /** The default seed of a grade. */
    static final long SEED = 1;

    private final Subjects subjects;
    private final SubjectSources sources;
    private final CompiledSubject original;
    private final PitMutants mutants;

    /** The results of consecutive mutants. If the last one {@code hung}, the remaining ones need a new process. */
    record Stretch(List<PitMutation> mutations, boolean hung) {}

    /** @throws Ungradable if the class does not compile */
    PitRun(Subjects subjects, SubjectSources sources) throws Ungradable {
        this.subjects = subjects;
        this.sources = sources;
        this.original = subjects.compileWithoutGate(sources);
        this.mutants = new PitMutants(original);
    }

    /** All mutations, without results. The unchanged ones are marked. */
    List<PitMutation> mutations() {
        return mutants.details().stream()
                .map(details -> {
                    PitMutation mutation = PitMutation.of(details, mutants.fileOf(details), sources.files());
                    return mutants.isUnchanged(details) ? mutation.asUnchanged() : mutation;
                })
                .toList();
    }

    List<UnmutatedMethod> unmutated() {
        return mutants.unmutated();
    }

    /**
     * Runs the checks on mutants {@code first} to {@code end - 1}, until one hangs. Throws a {@code GraderFault} if the
     * unchanged class does not pass the checks.
     */
    Stretch run(CheckCatalogue checks, int first, int end, Progress progress) throws Ungradable {
        return run(checks, first, end, progress, Tapes.areUsableFor(checks.lab()));
    }

    /** @param taped whether to use {@link Tapes} (recorded runs), which changes only the speed */
    Stretch run(CheckCatalogue checks, int first, int end, Progress progress, boolean taped) throws Ungradable {
        MutationAnalysis analysis = new MutationAnalysis(checks, load(original), load(mutants.probed()), SEED, taped);
        List<PitMutation> allMutations = mutations();
        List<PitMutation> results = new ArrayList<>();
        for (int number = first; number < Math.min(end, allMutations.size()) && !analysis.hasHung(); number++) {
            PitMutation mutation = allMutations.get(number);
            results.add(
                    mutation.isUnchanged()
                            ? mutation
                            : mutation.with(analysis.judge(load(mutants.mutant(number)), number)));
            progress.ended(number + 1, allMutations.size());
        }
        return new Stretch(results, analysis.hasHung());
    }

    private LoadedSubject load(CompiledSubject classes) throws Ungradable {
        return subjects.load(sources.hasBonus() ? classes.with(Bonus.of(classes)) : classes);
    }
}
