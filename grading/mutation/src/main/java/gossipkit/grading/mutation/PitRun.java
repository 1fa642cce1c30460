package gossipkit.grading.mutation;

import gossipkit.grading.core.analysis.MutationAnalysis;
import gossipkit.grading.core.analysis.Tapes;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Bonus;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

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
    Stretch run(CheckCatalogue checks, int first, int end, Progress progress) {
        return run(checks, first, end, progress, Tapes.areUsableFor(checks.lab()));
    }

    /** @param taped whether to use {@link Tapes} (recorded runs), which changes only the speed */
    Stretch run(CheckCatalogue checks, int first, int end, Progress progress, boolean taped) {
        Checking checking = new Checking(checks, taped);
        return checking.each(mutations(), first, end, progress, (mutation, number) -> {
            if (mutation.isUnchanged()) {
                return mutation;
            }
            PitMutation judged = mutation.with(checking.analysis.judge(mutant(number), number));
            if (!PitTarget.needsAllOutcomes(checks.lab()) || !judged.isKilled()) {
                return judged;
            }
            List<CheckInfo> reaching = checks.checks().stream()
                    .filter(checking.analysis.checksReaching(number)::contains)
                    .toList();
            return judged.reachedBy(
                            reaching.stream().map(CheckInfo::id).sorted().toList())
                    .plus(
                            checking.hasHung()
                                    ? MutantFailures.NONE
                                    : checking.run(number, reaching).after(checks.checks()));
        });
    }

    /** Runs further checks on those tried mutants, until the marking can tell for each whether it costs anything. */
    Stretch decide(PitMarking marking, List<PitMutation> tried, int first, int end, Progress progress) {
        Checking checking = new Checking(marking.checks(), Tapes.areUsableFor(sources.lab()));
        return checking.each(tried, first, end, progress, (mutation, number) -> {
            PitMutation known = mutation;
            while (!checking.hasHung() && !marking.isDecided(known)) {
                known = known.plus(checking.some(number, marking.next(known)));
            }
            return known;
        });
    }

    /** One set of checks, ready to run on the mutants. */
    private final class Checking {
        private final MutationAnalysis analysis;
        private final Suite suite;

        Checking(CheckCatalogue checks, boolean taped) {
            analysis = new MutationAnalysis(checks, load(original), load(mutants.probed()), SEED, taped);
            suite = new Suite(checks, SuiteSettings.outcomesOnly());
        }

        boolean hasHung() {
            return analysis.hasHung() || suite.killSwitch().hasAbandonedThread();
        }

        Stretch each(
                List<PitMutation> all,
                int first,
                int end,
                Progress progress,
                BiFunction<PitMutation, Integer, PitMutation> work) {
            List<PitMutation> results = new ArrayList<>();
            for (int number = first; number < Math.min(end, all.size()) && !hasHung(); number++) {
                results.add(work.apply(all.get(number), number));
                progress.ended(number + 1, all.size());
            }
            return new Stretch(results, hasHung());
        }

        /** The outcome of one of those checks that fails, or else of all. Guarantees have no recorded runs. */
        MutantFailures some(int number, List<CheckInfo> checks) {
            if (checks.get(0).isGuarantee()) {
                return run(number, checks.subList(0, 1));
            }
            return analysis.firstKill(mutant(number), number, Set.copyOf(checks))
                    .map(kill -> hasHung()
                            ? MutantFailures.of(Stream.of(kill.check().id()), kill.outcome())
                            : run(number, List.of(kill.check())))
                    .orElseGet(() -> MutantFailures.NONE.after(checks));
        }

        /** Runs the checks as a grade does, whose failure may name another rule than the shortest run. */
        MutantFailures run(int number, List<CheckInfo> checks) {
            LoadedSubject mutant = mutant(number);
            mutant.instances().limitAsMutant();
            List<CheckResult> results =
                    suite.run(mutant, SEED, checks, Progress.NONE).checks();
            return MutantFailures.of(results.stream().map(CheckReport::of).toList(), Optional.empty());
        }
    }

    private LoadedSubject mutant(int number) {
        return load(mutants.mutant(number));
    }

    private LoadedSubject load(CompiledSubject classes) {
        return Ungradable.orFault(() -> subjects.load(sources.hasBonus() ? classes.with(Bonus.of(classes)) : classes));
    }
}
