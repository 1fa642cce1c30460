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
import gossipkit.grading.mutation.OutcomeStore;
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
 * the committed {@link FailureRecord}, and runs what is missing there: whole mutants, and checks that a course adds.
 *
 * <p>With a seed other than the record's, a mutant often fails slightly different checks. So if a submission matches no
 * mutant, the nearest mutants rerun the differing checks with the batch's seed.
 */
public final class MutantFailureSearch {

    /** The least similarity for a rerun. Sharing one of a submission's two failed checks gives 50 %. */
    private static final int CANDIDATE_PERCENT_MIN = 50;

    private static final int CANDIDATES_MAX = 3;

    private final List<KnownMutant> mutants;
    private final CheckCatalogue catalogue;
    private final FailureRecord committedRecord;
    private final Seed seed;
    private final OutcomeStore batchRecord;
    private final Map<KnownMutant, List<String>> failedChecks = new HashMap<>();

    /**
     * @param mutants the lab's mutants, without those of the bonus
     */
    public MutantFailureSearch(List<KnownMutant> mutants, MutantRun run, Path recordFile, Seed seed, Path cache) {
        this.mutants = mutants;
        this.catalogue = run.catalogue();
        this.committedRecord = new FailureRecord(recordFile, run);
        this.seed = seed;
        this.batchRecord = new OutcomeStore(cache.resolve("mutants-" + seed + ".txt"), run, seed.value());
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
        List<KnownMutant> mutantsToGrade = committedRecord.missing(mutants);
        announceGrading(mutantsToGrade, beforeGrading);
        List<KnownMutant> recorded = mutants.stream()
                .filter(mutant -> !mutantsToGrade.contains(mutant))
                .toList();
        List<CheckInfo> courseChecks = allChecks().stream()
                .filter(check -> !FailureRecord.covers(check))
                .toList();
        recorded.forEach(mutant -> failedChecks.put(
                mutant, committedRecord.find(mutant).orElseThrow().failed()));
        List<KnownMutant> toComplete = List.of();
        if (!courseChecks.isEmpty()) {
            failedChecks
                    .values()
                    .removeIf(ids ->
                            failures.stream().noneMatch(submission -> canBeNear(submission, ids, courseChecks, terms)));
            toComplete = recorded.stream().filter(failedChecks::containsKey).toList();
        }
        List<List<String>> toCompare = seed.value() == FailureRecord.SEED ? List.of() : failures;
        int total = toComplete.size() + mutantsToGrade.size() + toCompare.size();
        int done = 0;
        for (KnownMutant mutant : toComplete) {
            runAgain(mutant, courseChecks);
            progress.ended(++done, total);
        }
        for (KnownMutant mutant : mutantsToGrade) {
            failedChecks.put(mutant, batchRecord.failed(mutant, catalogue.base()));
            progress.ended(++done, total);
        }
        failedChecks.replaceAll((mutant, ids) ->
                ids.stream().filter(id -> !terms.dropsCheck(id)).toList());
        failedChecks.keySet().removeIf(mutant -> terms.drops(mutant.declared()));
        for (List<String> submission : toCompare) {
            rerunNearestMutants(
                    submission,
                    recorded.stream().filter(failedChecks::containsKey).toList(),
                    terms);
            progress.ended(++done, total);
        }
        return failedChecks;
    }

    /** Whether the mutant could resemble the submission, if both fail the same checks among those a course adds. */
    private boolean canBeNear(
            List<String> submission, List<String> ofMutant, List<CheckInfo> courseChecks, CourseTerms terms) {
        List<String> atBest = Stream.concat(
                        ofMutant.stream().filter(id -> !terms.dropsCheck(id)),
                        courseChecks.stream().map(CheckInfo::id).filter(submission::contains))
                .toList();
        int percentMin = seed.value() == FailureRecord.SEED ? Likeness.NEAR_PERCENT_MIN : CANDIDATE_PERCENT_MIN;
        return !atBest.isEmpty() && Likeness.percent(submission, atBest) >= percentMin;
    }

    private void announceGrading(List<KnownMutant> mutantsToGrade, Consumer<String> notices) {
        long count = mutantsToGrade.stream()
                .filter(mutant -> !batchRecord.has(mutant, catalogue.base()))
                .count();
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

    private void rerunNearestMutants(List<String> submission, List<KnownMutant> recorded, CourseTerms terms) {
        List<KnownMutant> candidates = recorded.stream()
                .filter(mutant -> similarityPercent(submission, mutant) >= CANDIDATE_PERCENT_MIN)
                .sorted(Comparator.comparing(mutant -> -similarityPercent(submission, mutant)))
                .limit(CANDIDATES_MAX)
                .toList();
        for (KnownMutant candidate : candidates) {
            if (!failedChecks.containsValue(submission)) {
                runAgain(
                        candidate,
                        differences(submission, failedChecks.get(candidate)).stream()
                                .filter(check -> !terms.dropsCheck(check.id()))
                                .toList());
            }
        }
    }

    private int similarityPercent(List<String> submission, KnownMutant mutant) {
        return Likeness.percent(submission, failedChecks.get(mutant));
    }

    /** The checks in exactly one list. If these include the determinism check, which needs all others, all checks. */
    private List<CheckInfo> differences(List<String> checks, List<String> others) {
        List<CheckInfo> different = allChecks().stream()
                .filter(check -> checks.contains(check.id()) != others.contains(check.id()))
                .toList();
        Optional<String> determinism = catalogue.lab().exercise().determinism().map(Part.Determinism::check);
        return different.stream().anyMatch(check -> determinism.equals(Optional.of(check.id())))
                ? allChecks()
                : different;
    }

    private void runAgain(KnownMutant mutant, List<CheckInfo> checks) {
        List<String> before = failedChecks.get(mutant);
        List<String> now = batchRecord.failed(mutant, checks);
        failedChecks.put(
                mutant,
                allChecks().stream()
                        .filter(check -> (checks.contains(check) ? now : before).contains(check.id()))
                        .map(CheckInfo::id)
                        .toList());
    }

    private List<CheckInfo> allChecks() {
        return catalogue.base();
    }
}
