package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.core.submission.Submission;
import gossipkit.grading.instructor.classroom.Gradebook;
import gossipkit.grading.instructor.classroom.HandIns;
import gossipkit.grading.instructor.classroom.Receipt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads the submissions that are git clones.
 *
 * @param atDeadline whether the last commit before the deadline is graded, and not the working tree
 */
public record Clones(CourseTerms course, boolean atDeadline, Unpacked unpacked) {

    private static final String SHALLOW = "is a shallow clone, without its history: run git fetch --unshallow in it";

    /**
     * Gives the gradebook a receipt for each clone, and returns what is to be graded.
     *
     * @param gradebook has the extensions already
     * @throws UsageError if a deadline with a time zone is needed and missing
     */
    public Submissions read(Submissions found, Gradebook gradebook) {
        if (atDeadline && found.all().stream().noneMatch(Clones::isClone)) {
            throw new UsageError("--at-deadline needs git clones, but no submission is a folder with .git in it");
        }
        List<Submission> graded = new ArrayList<>();
        for (Submission one : found.all()) {
            // An upload may hold a repository, but it was handed in when the platform got it.
            boolean isUpload = found.download()
                            .latestOf(one.name())
                            .flatMap(name -> name.attempt().time())
                            .isPresent()
                    || one.learnerId().isPresent();
            if (isClone(one) && !isUpload) {
                graded.add(read(one, gradebook));
            } else {
                graded.add(one);
                if (atDeadline && !isUpload) {
                    gradebook.handIns().add(one.name(), caution("this is no git clone, so it is graded as it is"));
                }
            }
        }
        return new Submissions(graded, found.download());
    }

    private static boolean isClone(Submission one) {
        return one.uploads().size() == 1
                && !Files.isSymbolicLink(one.path())
                && Files.exists(one.path().resolve(".git"), LinkOption.NOFOLLOW_LINKS);
    }

    private Submission read(Submission clone, Gradebook gradebook) {
        Optional<ZoneId> zone = atDeadline || course.late().isPresent() ? Optional.of(zone()) : Optional.empty();
        String defect;
        try (GitHistory history = new GitHistory(clone.path().resolve(".git"))) {
            if (atDeadline) {
                return snapshot(clone, history, gradebook);
            }
            Instant time = history.lastBefore(Instant.MAX).orElseThrow().time();
            Optional<LocalDateTime> local = zone.map(clock -> LocalDateTime.ofInstant(time, clock));
            gradebook.handIns().add(clone.name(), new Receipt(local, false, Optional.empty(), false));
            return clone;
        } catch (GitHistory.UnusableException e) {
            defect = "the repository " + e.getMessage();
        } catch (IOException | RuntimeException e) {
            // JGit reports much damage by unchecked exceptions. One clone must not stop the batch.
            defect = "the repository cannot be read (" + e.getClass().getSimpleName()
                    + "): clone it again, with git's default options";
        }
        if (atDeadline) {
            gradebook.handIns().addUnusable(clone.name());
            return new Submission(
                    clone.name(), clone.learnerId(), clone.folder(), clone.uploads(), Optional.of(defect));
        }
        gradebook.handIns().add(clone.name(), caution(defect));
        return clone;
    }

    private Submission snapshot(Submission clone, GitHistory history, Gradebook gradebook) throws IOException {
        if (history.isShallow()) {
            throw new GitHistory.UnusableException(SHALLOW);
        }
        HandIns handIns = gradebook.handIns();
        Deadline due = handIns.extensionOf(gradebook.authorsOf(clone.name()))
                .or(course::due)
                .orElseThrow();
        Instant end = due.lastMinute().plusMinutes(1).atZone(zone()).toInstant();
        GitHistory.Commit commit = history.lastBefore(end)
                .orElseThrow(() -> new GitHistory.UnusableException("has no commit before the deadline, " + due));
        Path zip = unpacked.newFolder().resolve("commit.zip");
        zip.toFile().deleteOnExit();
        history.archive(commit, zip);
        LocalDateTime time = LocalDateTime.ofInstant(commit.time(), zone());
        String note = "graded commit " + commit.id() + " of " + Receipt.text(time) + " "
                + course.due().orElseThrow().zone()
                + (commit.later() == 0 ? "" : "; later commits, which are not graded: " + commit.later());
        handIns.add(clone.name(), new Receipt(Optional.of(time), false, Optional.of(note), commit.later() > 0));
        return new Submission(
                clone.name(), clone.learnerId(), clone.folder(), new TreeMap<>(Map.of("commit.zip", zip)));
    }

    private static Receipt caution(String note) {
        return new Receipt(Optional.empty(), false, Optional.of(note), true);
    }

    /** A course may have any text as its zone. Only commits need a real one, and the machine's is never taken. */
    private ZoneId zone() {
        try {
            return ZoneId.of(course.due().map(Deadline::zone).orElse(""));
        } catch (DateTimeException e) {
            throw new UsageError(
                    "to date commits, the lab needs a deadline with a time zone in the course.yaml of --course, such as"
                            + " 2027-03-01 23:59 Europe/Paris, or +01:00 in its place. It has "
                            + course.deadline().orElse("no deadline"),
                    e);
        }
    }
}
