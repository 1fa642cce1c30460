package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.instructor.cohort.Likeness;
import gossipkit.grading.mutation.FailureRecord;
import gossipkit.grading.mutation.MutantRun;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds out which checks each mutant fails, so that the cohort report can match submissions to mutants. It starts from
 * the {@link FailureRecord}, and grades the mutants that are missing there.
 *
 * <p>With a seed other than the record's, a mutant often fails slightly different checks. So if a submission matches no
 * mutant, the nearest mutants rerun the differing checks with the batch's seed.
 */
public final class MutantFailureSearch {

    /** The least similarity for a rerun. A mutant with one failed check is 50 % like a submission with two. */
    private static final int CANDIDATE_PERCENT_MIN = 50;

    private static final int CANDIDATES_MAX = 3;

    private final List<KnownMutant> mutants;
    private final CheckCatalogue catalogue;
    private final FailureRecord record;
    private final Seed seed;
    private final FailureRecord kept;
    private final Map<KnownMutant, List<String>> failed = new HashMap<>();

    /**
     * @param mutants the lab's mutants, without those of the bonus
     * @param committed the file of the lab's record
     * @param seed the seed of the batch
     * @param folder where results are cached for later calls
     */
    public MutantFailureSearch(List<KnownMutant> mutants, MutantRun run, Path committed, Seed seed, Path folder) {
        this.mutants = mutants;
        this.catalogue = run.catalogue();
        this.record = FailureRecord.committed(committed, run);
        this.seed = seed;
        this.kept = FailureRecord.kept(folder.resolve("mutants-" + seed + ".txt"), run, seed.value());
    }

    /**
     * The mutants, with the checks that they fail. A mutant that is far from all submissions may be left out.
     *
     * @param failures for each submission, the ids of the checks that it fails, in the catalogue's order
     * @param terms the course's settings; checks and mutants of dropped tasks are left out
     * @param progress told about each mutant that is graded, and each submission that is compared
     * @param beforeGrading told once what is about to be graded, if anything
     * @throws gossipkit.grading.core.base.GraderFault if a mutant cannot be graded
     */
    public Map<KnownMutant, List<String>> find(
            List<List<String>> failures, CourseTerms terms, Progress progress, Consumer<String> beforeGrading) {
        List<KnownMutant> missing = record.missing(mutants);
        tellOfGrading(missing, beforeGrading);
        List<KnownMutant> recorded =
                mutants.stream().filter(mutant -> !missing.contains(mutant)).toList();
        List<CheckInfo> unrecorded =
                all().stream().filter(check -> !FailureRecord.covers(check)).toList();
        recorded.forEach(mutant -> failed.put(mutant, record.failed(mutant)));
        List<KnownMutant> toComplete = List.of();
        if (!unrecorded.isEmpty()) {
            failed.values()
                    .removeIf(ids ->
                            failures.stream().noneMatch(submission -> canBeNear(submission, ids, unrecorded, terms)));
            toComplete = recorded.stream().filter(failed::containsKey).toList();
        }
        List<List<String>> toCompare = seed.value() == FailureRecord.SEED ? List.of() : failures;
        int total = toComplete.size() + missing.size() + toCompare.size();
        int done = 0;
        for (KnownMutant mutant : toComplete) {
            runAgain(mutant, unrecorded);
            progress.ended(++done, total);
        }
        for (KnownMutant mutant : missing) {
            failed.put(mutant, kept.failed(mutant));
            progress.ended(++done, total);
        }
        failed.replaceAll((mutant, ids) ->
                ids.stream().filter(id -> !terms.dropsCheck(id)).toList());
        failed.keySet().removeIf(mutant -> terms.drops(mutant.declared()));
        for (List<String> submission : toCompare) {
            lookForMatch(
                    submission, recorded.stream().filter(failed::containsKey).toList(), terms);
            progress.ended(++done, total);
        }
        return failed;
    }

    /** Whether a mutant would count as near if it failed exactly the submission's share of the unrecorded checks. */
    private boolean canBeNear(
            List<String> submission, List<String> ofMutant, List<CheckInfo> unrecorded, CourseTerms terms) {
        List<String> atBest = Stream.concat(
                        ofMutant.stream().filter(id -> !terms.dropsCheck(id)),
                        unrecorded.stream().map(CheckInfo::id).filter(submission::contains))
                .toList();
        int percentMin = seed.value() == FailureRecord.SEED ? Likeness.NEAR_PERCENT_MIN : CANDIDATE_PERCENT_MIN;
        return !atBest.isEmpty() && Likeness.percent(submission, atBest) >= percentMin;
    }

    private void tellOfGrading(List<KnownMutant> missing, Consumer<String> notices) {
        int count = kept.missing(missing).size();
        if (count > 0) {
            notices.accept("grading " + count + " of the " + mutants.size() + " mutants to compare with"
                    + (ActiveCourse.folder().isPresent()
                            ? ""
                            : ". To do this"
                                    + " once for all classes, run "
                                    + KitCommand.of("mutants", "--record", "--lab", catalogue.lab())
                                    + " in a checkout"));
        }
    }

    private void lookForMatch(List<String> submission, List<KnownMutant> recorded, CourseTerms terms) {
        List<KnownMutant> candidates = recorded.stream()
                .filter(mutant -> percent(submission, mutant) >= CANDIDATE_PERCENT_MIN)
                .sorted(Comparator.comparing(mutant -> -percent(submission, mutant)))
                .limit(CANDIDATES_MAX)
                .toList();
        for (KnownMutant candidate : candidates) {
            if (!failed.containsValue(submission)) {
                runAgain(
                        candidate,
                        differences(submission, failed.get(candidate)).stream()
                                .filter(check -> !terms.dropsCheck(check.id()))
                                .toList());
            }
        }
    }

    private int percent(List<String> submission, KnownMutant mutant) {
        return Likeness.percent(submission, failed.get(mutant));
    }

    /** The checks in only one list, or all checks if the determinism check, which needs them, is among those. */
    private List<CheckInfo> differences(List<String> some, List<String> others) {
        List<CheckInfo> different = all().stream()
                .filter(check -> some.contains(check.id()) != others.contains(check.id()))
                .toList();
        Optional<String> determinism = catalogue.lab().exercise().determinism().map(Part.Determinism::check);
        return different.stream().anyMatch(check -> determinism.equals(Optional.of(check.id()))) ? all() : different;
    }

    private void runAgain(KnownMutant mutant, List<CheckInfo> some) {
        List<String> before = failed.get(mutant);
        List<String> now = kept.failed(mutant, some);
        failed.put(
                mutant,
                all().stream()
                        .filter(check -> (some.contains(check) ? now : before).contains(check.id()))
                        .map(CheckInfo::id)
                        .toList());
    }

    private List<CheckInfo> all() {
        return catalogue.base();
    }
}
