package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.core.search.StarterCode;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.gradebook.handin.HandInReceipt;
import gossipkit.grading.gradebook.handin.HandInTracker;
import gossipkit.grading.gradebook.handin.SubmissionDownload;
import gossipkit.grading.instructor.clones.CloneFolder;
import gossipkit.grading.instructor.clones.ClonedSubmission;
import gossipkit.grading.instructor.clones.SharedCommits;
import gossipkit.grading.report.marking.MarkingScheme;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Finds the versions of each submission that a batch may grade, and their hand-in times: from git commits, upload
 * attempts or the platform's worksheet.
 *
 * @param atDeadline whether late commits are left out, whatever the course allows
 */
public record HandInReader(BatchOrder order, StarterCode starter, boolean atDeadline, DownloadUnpacker unpacked) {

    /**
     * Tells the gradebook when each submission was handed in, and returns the newest version of each.
     *
     * @param gradebook must already have the learners' deadline extensions
     * @throws UsageError if a deadline with a time zone is needed and missing
     */
    public Submissions read(Submissions found, Gradebook gradebook) {
        HandInTracker handIns = gradebook.handIns();
        CourseTerms course = order.lab().terms();
        boolean gradesCode = gradebook.scheme().work() != MarkingScheme.Work.TESTS;
        boolean gradesTests = !gradesCode || gradebook.scheme().hasTestsPart();
        Supplier<GradedCodeHasher> hashers = () -> new GradedCodeHasher(order.lab(), starter, gradesCode, gradesTests);
        Map<String, Submission> clones = clonesIn(found, hashers);
        if (!clones.isEmpty() && (atDeadline || course.late().isEmpty())) {
            gradebook.adjustments().keepDeadlineForListedZeros();
        }
        handIns.openRecord(order.out(), order.lab().id() + (gradesCode ? " code" : "") + (gradesTests ? " tests" : ""));
        SharedCommits shared = new SharedCommits(List.copyOf(clones.values()));
        List<Submission> newest = new ArrayList<>();
        for (Submission one : found.all()) {
            GradedCodeHasher code = hashers.get();
            // Releases up to 1.9.0 hashed the bonus too. Only the code itself can convert their records.
            if (order.lab().bonus().isPresent() && handIns.hasRecordedHashes()) {
                handIns.replaceHash(code.hashWithBonusOf(one), code.hashOf(one));
            }
            Submission version = clones.containsKey(one.name())
                    ? new ClonedSubmission(clones.get(one.name()), course, atDeadline, code, gradebook, shared).read()
                    : unpacked.damageIn(one)
                            .map(one::withDefect)
                            .orElseGet(() -> dateUpload(one, found.download(), code, handIns));
            version.defect()
                    .ifPresentOrElse(
                            any -> handIns.addUnusable(one.name()),
                            () -> handIns.compareWithTypedDays(one.name(), () -> code.hashOf(version)));
            newest.add(version);
        }
        return new Submissions(newest, found.download());
    }

    /** The clones by name. An upload may hold a repository too, but it was handed in when the platform got it. */
    private Map<String, Submission> clonesIn(Submissions found, Supplier<GradedCodeHasher> hashers) {
        Map<String, Submission> clones = new LinkedHashMap<>();
        found.all().stream()
                .filter(one -> found.download().latestOf(one.name()).isEmpty()
                        && unpacked.damageIn(one).isEmpty())
                .map(one ->
                        CloneFolder.inside(one, order.lab().id(), hashers.get()).orElse(one))
                .filter(CloneFolder::isClone)
                .forEach(clone -> clones.put(clone.name(), clone));
        if (atDeadline && clones.isEmpty()) {
            throw new UsageError("--at-deadline needs git clones, but no submission is a folder with .git in it");
        }
        Optional<Deadline> deadline = order.lab().terms().due();
        if (deadline.flatMap(Deadline::zoneId).isPresent() || deadline.isEmpty() && !atDeadline) {
            return clones;
        }
        // A few learners who have left .git in their folders must not stop the batch.
        if (!atDeadline && 2 * clones.size() < found.all().size()) {
            return Map.of();
        }
        throw new UsageError(
                "to date commits, the lab needs a deadline with a time zone in the course.yaml of --course, such as"
                        + " 2027-03-01 23:59 Europe/Paris, or +01:00 in its place. It has "
                        + order.lab().terms().deadline().orElse("no deadline"));
    }

    /** Dates an upload by its first attempt with the same code, and returns it. */
    private Submission dateUpload(
            Submission one, SubmissionDownload download, GradedCodeHasher code, HandInTracker handIns) {
        SortedMap<LocalDateTime, Map<String, Path>> attempts =
                download.attempts().getOrDefault(one.name(), new TreeMap<>());
        if (atDeadline && download.latestOf(one.name()).isEmpty()) {
            handIns.add(one.name(), HandInReceipt.undated("this is no git clone, so it is graded as it is"));
        }
        if (attempts.isEmpty()) {
            handIns.compareWithRecord(one.name(), () -> code.hashOf(one));
        } else if (attempts.size() > 1 && order.lab().terms().late().isPresent()) {
            String hash = code.hashOf(one);
            for (LocalDateTime time : attempts.headMap(attempts.lastKey()).keySet()) {
                String attemptHash = code.hashOf(one.withUploads(attempts.get(time)));
                if (attemptHash.equals(GradedCodeHasher.NONE)) {
                    continue;
                }
                if (attemptHash.equals(hash)) {
                    handIns.backdate(one.name(), time);
                    break;
                }
                handIns.addReplacedAttempt(one.name(), time);
            }
        }
        return one;
    }
}
