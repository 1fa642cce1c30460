package gossipkit.grading.instructor.clones;

import gossipkit.grading.gradebook.ledger.DueTime;
import gossipkit.grading.gradebook.ledger.HandIn;
import gossipkit.grading.gradebook.ledger.HandIn.Evidence;
import gossipkit.grading.gradebook.ledger.Rule;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** {@link Rule#COMMIT_TIME}: when each commit of a clone counts as handed in. */
final class Timeline {

    /** A date that lies so long after the due time says nothing about the commits that follow it. */
    private static final Duration PLAUSIBLE_DELAY = Duration.ofDays(30);

    /** Between the last look that lacked a commit, and the first that had it. */
    private record Span(Instant lacked, Instant had) {

        static final Span UNKNOWN = new Span(Instant.MIN, Instant.MAX);

        Instant clamp(Instant time) {
            return time.isAfter(had) ? had : later(time, lacked);
        }
    }

    /** @param floor no descendant is older than this */
    private record Times(Instant own, Instant floor) {}

    private final GitHistory git;
    private final DueTime due;
    private final Map<Commit, Span> spans = new HashMap<>();
    private final Map<Commit, Times> times = new HashMap<>();

    Timeline(GitHistory git, List<Look> looks, DueTime due) throws IOException {
        this.git = git;
        this.due = due;
        Instant lacked = Instant.MIN;
        for (Look look : looks) {
            List<String> ids = look.tips().toList();
            List<Commit> tips = new ArrayList<>();
            for (String id : ids) {
                git.find(id).ifPresent(tips::add);
            }
            Span span = new Span(lacked, look.first());
            git.walk(tips, spans::containsKey).forEach(commit -> spans.putIfAbsent(commit, span));
            // If the instructor has deleted the repository since, nobody knows what a lost tip had.
            lacked = tips.size() == ids.size() ? look.last() : lacked;
        }
    }

    /** All commits that a look has had, on whichever branch. */
    Set<Commit> seen() {
        return spans.keySet();
    }

    Instant timeOf(Commit commit) throws IOException {
        if (!times.containsKey(commit)) {
            List<Commit> undated = new ArrayList<>(git.walk(List.of(commit), times::containsKey));
            undated.removeIf(times::containsKey);
            undated.sort(Comparator.comparing(Commit::order));
            for (Commit one : undated) {
                times.put(
                        one,
                        timesOf(one, git.parentsOf(one).stream().map(times::get).toList()));
            }
        }
        return times.get(commit).own;
    }

    private Times timesOf(Commit commit, List<Times> parents) {
        Span span = spanOf(commit);
        Instant date = commit.committer().date();
        Instant floor = parents.stream().map(Times::floor).reduce(Instant.MIN, Timeline::later);
        if (commit.isByKit()) {
            // The kit's commits have a fixed date, so only their parents tell when they were made.
            Instant fixed = date.isBefore(due.end()) ? date : Instant.EPOCH;
            return new Times(span.clamp(parents.stream().map(Times::own).reduce(fixed, Timeline::later)), floor);
        }
        Instant own = span.clamp(later(date, floor));
        boolean isOdd = date.isAfter(span.had) || date.minus(PLAUSIBLE_DELAY).isAfter(due.end());
        return new Times(own, isOdd ? floor : own);
    }

    long dayOf(Commit commit) throws IOException {
        return due.lateDays(timeOf(commit));
    }

    /** The author's date, which a rebase keeps, but not before a look that lacked the commit. */
    Instant writtenAt(Commit commit) {
        return later(commit.author().date(), spanOf(commit).lacked);
    }

    /** Whether a look shows that the commit was not there in time. */
    boolean isKnownToBeLate(Commit commit) {
        return !spanOf(commit).lacked.isBefore(due.end());
    }

    HandIn handInOf(Commit commit, String code) throws IOException {
        return new HandIn(code, due.local(timeOf(commit)), isMoved(commit) ? Evidence.LOOK : Evidence.COMMIT_DATE);
    }

    String labelOf(Commit commit) throws IOException {
        String name = "commit " + commit.id().name();
        if (commit.isByKitAlone()) {
            return name + " of the handout";
        } else if (!isMoved(commit)) {
            return name + " of " + due.text(timeOf(commit));
        }
        boolean isLater = timeOf(commit).isAfter(commit.committer().date());
        return name + " (dated " + due.text(commit.committer().date()) + ", but " + (isLater ? "not yet" : "already")
                + " in the repository at " + due.text(timeOf(commit)) + ")";
    }

    private boolean isMoved(Commit commit) throws IOException {
        Instant date = commit.committer().date();
        Instant clamped = spanOf(commit).clamp(date);
        return !commit.isByKit() && !clamped.equals(date) && clamped.equals(timeOf(commit));
    }

    private Span spanOf(Commit commit) {
        return spans.getOrDefault(commit, Span.UNKNOWN);
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
