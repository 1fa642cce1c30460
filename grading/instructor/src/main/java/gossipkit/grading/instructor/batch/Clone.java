package gossipkit.grading.instructor.batch;

import gossipkit.grading.instructor.classroom.handin.Notice;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.core.search.GradedCode;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.batch.GitHistory.Commit;
import gossipkit.grading.instructor.batch.GitHistory.UnusableException;
import gossipkit.grading.instructor.classroom.handin.HandIns;
import gossipkit.grading.instructor.classroom.handin.Receipt;
import gossipkit.grading.instructor.classroom.platform.PlatformDate;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** A submission that is a git clone. Chooses the version to grade, and gives the gradebook its receipt. */
record Clone(Submission submission, CourseTerms course, GradedCode code, HandIns handIns, Unpacked unpacked) {

    private static final int LATER_COMMITS_MAX = 20_000;
    private static final String SHALLOW = "is a shallow clone, without its history: run git fetch --unshallow in it";

    static boolean isClone(Submission one) {
        return isFolder(one) && Files.exists(one.path().resolve(".git"), LinkOption.NOFOLLOW_LINKS) || isBare(one);
    }

    /** Whether it is a repository without a working tree, as after {@code --bare} or {@code --no-checkout}. */
    static boolean isBare(Submission one) {
        Path git = gitFolderOf(one);
        return isFolder(one)
                && Files.isRegularFile(git.resolve("HEAD"))
                && Files.isDirectory(git.resolve("objects"))
                && (git.equals(one.path()) || Arrays.equals(one.path().toFile().list(), new String[] {".git"}));
    }

    private static boolean isFolder(Submission one) {
        return one.uploads().size() == 1 && Files.isDirectory(one.path(), LinkOption.NOFOLLOW_LINKS);
    }

    private static Path gitFolderOf(Submission one) {
        Path inside = one.path().resolve(".git");
        return Files.exists(inside, LinkOption.NOFOLLOW_LINKS) ? inside : one.path();
    }

    /** Returns what is to be graded. To date commits, the deadline must have a time zone. */
    Submission read(boolean atDeadline) {
        try (GitHistory git = new GitHistory(gitFolderOf(submission))) {
            return atDeadline ? atDueTime(git) : latest(git);
        } catch (UnusableException e) {
            if (atDeadline || isBare(submission)) {
                return submission.withDefect(e.getMessage());
            }
            handIns.add(submission.name(), Receipt.undated(e.getMessage()));
            return submission;
        } catch (IOException | RuntimeException e) {
            // One clone must not stop the batch.
            String reason = "the grader failed on the repository: " + Harmless.line(e.toString(), Harmless.CHARS_MAX);
            return submission.refused(new Ungradable(Verdict.GRADER_ERROR, submission.name(), reason));
        }
    }

    private Submission latest(GitHistory git) throws IOException {
        Commit head = git.head();
        Submission graded = isBare(submission) ? snapshot(git, head) : submission;
        if (course.late().isEmpty()) {
            return graded;
        }
        CodeHistory history = new CodeHistory(git, code);
        String hash = code.hashOf(graded);
        Optional<Commit> committed = history.handInOf(hash, end());
        if (committed.isEmpty()) {
            doubt("no commit has the code that is in the folder, so the time of the last commit's code counts");
            committed = history.handInOf(history.codeOf(head), end());
        }
        Commit commit = committed.orElseThrow();
        if (lateDays(commit.written()) < lateDays(commit.time())) {
            doubtRebased(commit);
        }
        if (commit.parents().size() > 1 && lateDays(commit.time()) > 0) {
            doubt("the code first appears in a merge, " + text(commit)
                    + ". If the merged work was on time, set until in --adjust");
        }
        if (git.isShallow() && lateDays(commit.time()) > 0) {
            doubt("the code may be older than its hand-in time, since this " + SHALLOW);
        }
        handIns.add(submission.name(), new Receipt(Optional.of(local(commit.time())), false, Optional.empty(), false));
        return graded;
    }

    private Submission atDueTime(GitHistory git) throws IOException {
        if (git.isShallow()) {
            throw new UnusableException(SHALLOW);
        }
        Instant end = end();
        Predicate<Commit> isOnTime = commit -> commit.time().isBefore(end);
        Set<Commit> recent = git.walk(git.head(), isOnTime);
        List<Commit> tips = recent.stream().filter(isOnTime).toList();
        List<Commit> later = recent.stream().filter(isOnTime.negate()).toList();
        if (later.size() > LATER_COMMITS_MAX) {
            throw new UnusableException("has more than " + LATER_COMMITS_MAX + " commits after the deadline");
        }
        List<Commit> latest = tips;
        boolean changedLater = !later.isEmpty();
        // A second reader has its own limits, so that a later commit cannot use up those of the graded one.
        try (GitHistory second = new GitHistory(gitFolderOf(submission))) {
            CodeHistory history = new CodeHistory(second, code);
            latest = tips.size() > 1 ? history.latestOf(tips) : tips;
            changedLater = changedLater
                    && (tips.isEmpty() || !history.codeOf(git.head()).equals(history.codeOf(latest.get(0))));
            if (changedLater) {
                findRebased(history, later, end).ifPresent(this::doubtRebased);
            }
        } catch (UnusableException e) {
            doubt("merged or rebased work may have been missed, since " + e.getMessage());
        }
        Commit commit = latest.stream()
                .findFirst()
                .orElseThrow(
                        () -> new UnusableException("has no commit before the deadline, " + text(end.minusSeconds(1))));
        latest.stream()
                .skip(1)
                .findFirst()
                .ifPresent(
                        other -> doubt(
                                text(other)
                                        + " is also on time, but is not graded: its branch was merged after the deadline. Compare the two"));
        Submission graded = snapshot(git, commit);
        String note = "graded " + text(commit)
                + (commit.equals(tips.get(0)) ? "" : ", from a branch that was merged after the deadline")
                + (later.isEmpty() ? "" : "; later commits, which are not graded: " + later.size());
        boolean listed = changedLater || !commit.equals(tips.get(0));
        handIns.add(
                submission.name(), new Receipt(Optional.of(local(commit.time())), false, Optional.of(note), listed));
        return graded;
    }

    private static Optional<Commit> findRebased(CodeHistory history, List<Commit> later, Instant end)
            throws IOException {
        for (Commit commit : later) {
            if (commit.written().isBefore(end) && history.changesCode(commit)) {
                return Optional.of(commit);
            }
        }
        return Optional.empty();
    }

    private Submission snapshot(GitHistory git, Commit commit) throws IOException {
        Path zip = unpacked.newFolder().resolve("commit.zip");
        zip.toFile().deleteOnExit();
        try (OutputStream out = Files.newOutputStream(zip)) {
            git.archive(commit, out);
        }
        return submission.withUploads(Map.of("commit.zip", zip));
    }

    private void doubtRebased(Commit commit) {
        doubt(text(commit) + " was first written on " + text(commit.written())
                + ", and probably rebased or amended. The later date counts: to accept it, set until in --adjust");
    }

    private void doubt(String text) {
        handIns.addNotice(submission.name(), new Notice(Notice.Kind.HAND_IN, text));
    }

    private long lateDays(Instant time) {
        return course.late().orElseThrow().daysOf(HandIns.delay(dueTime(), local(time)));
    }

    private LocalDateTime dueTime() {
        return handIns.dueTimeOf(submission.name(), course.due()).orElseThrow();
    }

    /** The first moment that is late. */
    private Instant end() {
        return dueTime().plusMinutes(1).atZone(zone()).toInstant();
    }

    private String text(Commit commit) {
        return "commit " + commit.id().name() + " of " + text(commit.time());
    }

    private String text(Instant time) {
        return PlatformDate.text(local(time)) + " " + course.due().orElseThrow().zone();
    }

    private LocalDateTime local(Instant time) {
        return LocalDateTime.ofInstant(time, zone());
    }

    private ZoneId zone() {
        return course.due().flatMap(Deadline::zoneId).orElseThrow();
    }
}
