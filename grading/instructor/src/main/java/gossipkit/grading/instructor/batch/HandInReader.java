package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.core.search.GradedCodeHasher;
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
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Chooses which version of each submission a batch grades, and its hand-in time: from git commits, upload attempts or
 * the platform's worksheet.
 *
 * @param atDeadline whether a clone is graded as it was at its due time
 */
public record HandInReader(BatchOrder order, boolean atDeadline, DownloadUnpacker unpacked) {

    /**
     * Tells the gradebook when each submission was handed in, and returns what is to be graded.
     *
     * @param gradebook must already have the learners' deadline extensions
     * @throws UsageError if a deadline with a time zone is needed and missing
     */
    public Submissions read(Submissions found, Gradebook gradebook) {
        HandInTracker handIns = gradebook.handIns();
        boolean gradesCode = gradebook.scheme().work() != MarkingScheme.Work.TESTS;
        boolean gradesTests = !gradesCode || gradebook.scheme().hasTestsPart();
        List<Submission> all = found.all().stream()
                .map(one -> (atDeadline || !lacksZone())
                                && found.download().latestOf(one.name()).isEmpty()
                                && unpacked.damageIn(one).isEmpty()
                        ? CloneFolder.inside(
                                        one,
                                        order.lab().id(),
                                        new GradedCodeHasher(order.lab(), gradesCode, gradesTests))
                                .orElse(one)
                        : one)
                .toList();
        if (atDeadline && all.stream().noneMatch(CloneFolder::isClone)) {
            throw new UsageError("--at-deadline needs git clones, but no submission is a folder with .git in it");
        }
        handIns.openRecord(order.out(), order.lab().id() + (gradesCode ? " code" : "") + (gradesTests ? " tests" : ""));
        SharedCommits shared = new SharedCommits(all);
        List<Submission> graded = new ArrayList<>();
        for (Submission one : all) {
            GradedCodeHasher code = new GradedCodeHasher(order.lab(), gradesCode, gradesTests);
            Submission chosen = unpacked.damageIn(one)
                    .map(one::withDefect)
                    .orElseGet(() -> chooseVersion(one, found.download(), code, handIns, shared));
            chosen.defect()
                    .ifPresentOrElse(
                            any -> handIns.addUnusable(one.name()),
                            () -> handIns.compareWithTypedDays(one.name(), () -> code.hashOf(chosen)));
            graded.add(chosen);
        }
        return new Submissions(graded, found.download());
    }

    /** Dates a clone by its commits, an upload by its first attempt with the same code. Returns what to grade. */
    private Submission chooseVersion(
            Submission one,
            SubmissionDownload download,
            GradedCodeHasher code,
            HandInTracker handIns,
            SharedCommits shared) {
        SortedMap<LocalDateTime, Map<String, Path>> attempts =
                download.attempts().getOrDefault(one.name(), new TreeMap<>());
        // An upload may hold a repository, but it was handed in when the platform got it.
        boolean isUpload = !attempts.isEmpty() || one.learnerId().isPresent();
        if (CloneFolder.isClone(one) && !isUpload) {
            requireZone();
            return new ClonedSubmission(one, order.lab().terms(), code, handIns, shared).read(atDeadline);
        }
        if (atDeadline && !isUpload) {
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

    /** Whether a time zone is needed to date commits, but missing. The machine's zone is never used. */
    private boolean lacksZone() {
        CourseTerms course = order.lab().terms();
        return (atDeadline || course.late().isPresent())
                && course.due().flatMap(Deadline::zoneId).isEmpty();
    }

    private void requireZone() {
        if (lacksZone()) {
            throw new UsageError(
                    "to date commits, the lab needs a deadline with a time zone in the course.yaml of --course, such as"
                            + " 2027-03-01 23:59 Europe/Paris, or +01:00 in its place. It has "
                            + order.lab().terms().deadline().orElse("no deadline"));
        }
    }
}
