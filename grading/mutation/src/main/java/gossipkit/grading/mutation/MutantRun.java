package gossipkit.grading.mutation;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.Failure.Place;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Grades mutants, after the reference or without it, each in a class loader of its own. Mistakes in
 * the exercise itself come without a bonus, and so are held against its own checks only.
 */
public final class MutantRun {

    /** A mistake's first check may only state the rule, and leave the symptom to the second. */
    private static final int DECIDING_CHECKS_MAX = 2;

    private final Subjects subjects;
    private final Grader grader;
    private final long seed;
    private final int seeds;
    private final Map<KnownMutant, String> hashes = new ConcurrentHashMap<>();
    private MutantLoader quickLoader;

    /**
     * @param subjects has the reference and the mutants
     * @param grader need not explain failures, unless the suspect lines are to be judged
     * @param seed the first seed
     * @param seeds with how many seeds in a row
     */
    public MutantRun(Subjects subjects, Grader grader, long seed, int seeds) {
        this.subjects = subjects;
        this.grader = grader;
        this.seed = seed;
        this.seeds = seeds;
    }

    /** The checks that it runs. */
    public CheckCatalogue catalogue() {
        return grader.catalogue();
    }

    boolean explains() {
        return grader.explains();
    }

    KitFolder kit() {
        return subjects.kit();
    }

    public List<Long> seeds() {
        return LongStream.range(seed, seed + seeds).boxed().toList();
    }

    /**
     * The reference and the mutants, on all cores.
     *
     * @param mutants which ones
     * @param progress counted in mutants, whatever the number of seeds
     * @throws GraderFault if a check crashed, or a mutant's diff does not fit
     */
    public KillMatrix run(List<KnownMutant> mutants, Progress progress) {
        MutantQueue queue = new MutantQueue(this, (jobs, all) -> progress.ended(jobs / seeds, mutants.size()));
        Map<KnownMutant, MutantFailures[]> bySeed = new HashMap<>();
        for (KnownMutant mutant : mutants) {
            MutantFailures[] found = new MutantFailures[seeds];
            bySeed.put(mutant, found);
            IntStream.range(0, seeds)
                    .forEach(i -> queue.add(MutantJob.Kind.GRADE, mutant, seed + i, List.of(), one -> found[i] = one));
        }
        AtomicReference<GradeReport> reference = new AtomicReference<>();
        queue.drainAfter(() -> reference.set(reference()));
        return matrix(
                reference.get(),
                mutants.stream()
                        .map(mutant -> MutantResult.of(mutant, List.of(bySeed.get(mutant)), catalogue()))
                        .toList());
    }

    public KillMatrix matrix(GradeReport reference, List<MutantResult> results) {
        List<String> misfits = subjects.mutants().misfits(grader.lab()).stream()
                .map(KnownMutant::id)
                .toList();
        return new KillMatrix(seed, seeds, reference, results, misfits, Optional.empty());
    }

    /**
     * The mutants alone, in this process.
     *
     * @param mutants which ones
     * @param progress told about each that is done
     * @throws GraderFault as {@link #run}
     */
    public List<MutantResult> results(List<KnownMutant> mutants, Progress progress) {
        List<MutantResult> results = new ArrayList<>();
        for (KnownMutant mutant : mutants) {
            results.add(MutantResult.of(mutant, grade(mutant, seeds()), catalogue()));
            progress.ended(results.size(), mutants.size());
        }
        return results;
    }

    public GradeReport reference() {
        Grader ofReference = new Grader(catalogue(), SuiteSettings.forReference());
        try (LoadedSubject solution =
                subjects.load(subjects.reference(grader.lab()).sources())) {
            List<GradeReport> reports = seeds().stream()
                    .map(one -> graded(ofReference.grade(solution, one, Optional.empty())))
                    .toList();
            return reports.stream()
                    .filter(report -> !report.isPerfect())
                    .findFirst()
                    .orElse(reports.get(0));
        } catch (Ungradable why) {
            throw new GraderFault("the reference cannot be graded: " + why.reason(), why);
        }
    }

    /** What the checks of all tasks find, for each of those seeds. */
    List<MutantFailures> grade(KnownMutant mutant, List<Long> some) {
        return withLoaded(
                        grader.explains() ? subjects : quickLoader(),
                        mutant,
                        subject -> some.stream()
                                .map(one -> failures(graded(grader.gradeTasks(subject, one)), subject))
                                .toList())
                .orElse(List.of(MutantFailures.NOT_COMPILED));
    }

    /** Runs the mutant once more with the first seed, since its result has neither a verdict nor a failing run. */
    public MutantVerdict verdict(MutantResult result) {
        Optional<CheckInfo> killer = ClassicMutants.killerOf(result).flatMap(catalogue()::check);
        List<CheckInfo> ofMistake = ClassicMutants.mistakeOf(result).stream()
                .flatMap(mistake -> mistake.checks().stream())
                .filter(result.killedBy()::contains)
                .flatMap(id -> catalogue().check(id).stream())
                .filter(check -> check.item().equals(killer.orElseThrow().item()))
                .limit(DECIDING_CHECKS_MAX)
                .toList();
        return withLoaded(
                        subjects,
                        result.mutant(),
                        subject -> MutantVerdict.of(decidingGrade(subject, ofMistake), killer))
                .orElse(MutantVerdict.NOT_COMPILED);
    }

    /** Nobody passes with a classic mistake, so a check that shows one saves the rest of the grade. */
    private GradeReport decidingGrade(LoadedSubject subject, List<CheckInfo> ofMistake) {
        return Optional.of(ofMistake)
                .filter(checks -> !checks.isEmpty())
                .map(checks -> graded(grader.gradeChecks(subject, seed, checks)))
                .filter(report -> !report.classicMistakes().isEmpty())
                .orElseGet(() -> graded(grader.grade(subject, seed, Optional.empty())));
    }

    /** What those checks alone find. */
    MutantFailures check(KnownMutant mutant, List<CheckInfo> checks, long one) {
        Suite suite = new Suite(catalogue(), SuiteSettings.outcomesOnly());
        return withLoaded(
                        quickLoader(),
                        mutant,
                        subject ->
                                suite.run(subject, one, checks, Progress.NONE).checks())
                .map(results ->
                        MutantFailures.of(results.stream().map(CheckReport::of).toList(), Optional.empty()))
                .orElse(MutantFailures.NOT_COMPILED);
    }

    /** Runs those checks until one kills the mutant. The result names only that check. */
    MutantFailures untilKilled(KnownMutant mutant, List<CheckInfo> checks, long one) {
        Grader outcomes = new Grader(catalogue(), SuiteSettings.outcomesOnly());
        return withLoaded(quickLoader(), mutant, subject -> outcomes.firstKiller(subject, one, checks))
                .map(killer -> MutantFailures.of(killer.stream().map(CheckInfo::id), Outcome.FAILED))
                .orElse(MutantFailures.NOT_COMPILED);
    }

    /** The hash of the reference with that mistake in it. */
    String codeHash(KnownMutant mutant) {
        return hashes.computeIfAbsent(mutant, any -> sources(mutant).codeHash());
    }

    /** All files of the reference with that mistake in them, those of the bonus too. */
    public SortedMap<String, String> files(KnownMutant mutant) {
        return Ungradable.orFault(() -> subjects.mutants().sources(mutant)).files();
    }

    private SubjectSources sources(KnownMutant mutant) {
        return Ungradable.orFault(subjects.mutant(mutant)::sources);
    }

    private MutantLoader quickLoader() {
        if (quickLoader == null) {
            quickLoader = new MutantLoader(subjects, grader.lab());
        }
        return quickLoader;
    }

    /** Empty if it does not compile. */
    private <T> Optional<T> withLoaded(SubjectLoader loader, KnownMutant mutant, Function<LoadedSubject, T> use) {
        try (LoadedSubject subject = loader.load(sources(mutant))) {
            return Optional.of(use.apply(subject));
        } catch (GraderFault fault) {
            String name = mutant.argument();
            throw fault.getMessage().startsWith(name)
                    ? fault
                    : new GraderFault(name + ": " + fault.getMessage(), fault);
        } catch (Ungradable why) {
            if (why.verdict() != Verdict.NOT_COMPILED) {
                throw why.asFault();
            }
            return Optional.empty();
        }
    }

    MutantFailures failures(GradeReport report, LoadedSubject mutant) {
        List<Place> suspects = report.diagnosis().suspects().lines();
        boolean lineFound = !suspects.isEmpty()
                && !Collections.disjoint(
                        suspects,
                        ChangedLines.of(
                                Ungradable.orFault(subjects.reference(grader.lab())::sources)
                                        .files(),
                                mutant.origin().orElseThrow()));
        return MutantFailures.of(
                report.allFailures(),
                report.diagnosis().firstFailure().map(group -> FirstFailure.of(group, lineFound)));
    }

    private static GradeReport graded(GradeReport report) {
        if (report.verdict() != Verdict.GRADED) {
            throw new GraderFault(report.subject() + ": " + report.reason().orElse("no grade"));
        }
        report.bonusProblem().ifPresent(problem -> {
            throw new GraderFault(report.subject() + ": the bonus cannot be graded: " + problem);
        });
        return report;
    }
}
