package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.gradebook.ledger.DueTime;
import gossipkit.grading.gradebook.ledger.HandIn;
import gossipkit.grading.gradebook.ledger.History;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.ledger.Version;
import gossipkit.grading.gradebook.ledger.Version.Content;
import gossipkit.grading.gradebook.ledger.Version.Standing;
import gossipkit.grading.gradebook.reading.CodeReader;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** {@link Rule#CANDIDATES}: lists the last commit in time and that of each accepted late day, and what else may matter. */
final class VersionListing {

    private static final int LATE_COMMITS_MAX = 20_000;

    private final OpenClone clone;
    private final CloneQuery query;
    private final DueTime due;
    private final Timeline timeline;
    private final List<Version> versions = new ArrayList<>();

    /** The first candidate with each code. A doubted commit does not stand for a sure one. */
    private final Map<Map.Entry<String, Boolean>, Version> byCode = new HashMap<>();

    private final List<Commit> listed = new ArrayList<>();
    private final List<Notice> notices = new ArrayList<>();

    VersionListing(OpenClone clone) {
        this.clone = clone;
        this.query = clone.query();
        this.due = clone.due();
        this.timeline = clone.timeline();
    }

    /** @param looksAside whether work on other branches is listed too */
    CodeReader.Reading read(boolean looksAside) throws IOException {
        List<Commit> late = lateCommits();
        addAcceptedDays(late);
        Commit newest = clone.lastBefore(Instant.MAX, _ -> false).stream()
                .findFirst()
                .orElse(clone.tips().head());
        Version newestVersion = add(newest, "the last one");
        OtherWork other = new OtherWork(clone, List.copyOf(listed));
        versions.addAll(other.redated(late));
        if (looksAside) {
            addOtherBranches(other, newest);
        }
        BlindSpots blindSpots = new BlindSpots(clone);
        blindSpots.unfetched().ifPresent(versions::add);
        if (newestVersion.hasWork() && query.typedDays().isEmpty()) {
            blindSpots.lateFirstLook().ifPresent(notices::add);
        }
        Version last = uncommitted(newestVersion).orElse(newestVersion);
        History history = new History.Commits(
                List.copyOf(versions),
                last,
                clone.provenance().siblingsWith(newest),
                blindSpots.among(listed, looksAside));
        return new CodeReader.Reading(query.repository().submission(), history, List.copyOf(notices));
    }

    private List<Commit> lateCommits() throws IOException {
        List<Commit> late = new ArrayList<>();
        for (Commit commit : clone.gradedLine()) {
            if (timeline.dayOf(commit) > 0) {
                late.add(commit);
            }
        }
        // Only their parents tell when the kit's commits were made.
        if (clone.git().isShallow()
                && due.lastMinute().isPresent()
                && (!late.isEmpty() || clone.tips().head().isByKit())) {
            throw GitHistory.shallow();
        }
        if (late.size() > LATE_COMMITS_MAX) {
            throw new UnusableException("has more than " + LATE_COMMITS_MAX + " commits after the deadline");
        }
        return late;
    }

    /** Day 0, and each accepted late day that has a commit. After a day that costs everything, only old code can win. */
    private void addAcceptedDays(List<Commit> late) throws IOException {
        NavigableSet<Long> days = new TreeSet<>(List.of(0L));
        for (Commit commit : late) {
            days.add(timeline.dayOf(commit));
        }
        long previous = 0;
        for (long day : days.headSet(query.lastDay(), true)) {
            Instant end = due.endOfDay(day);
            List<Commit> last = clone.lastBefore(end, _ -> false);
            for (Commit tip : last) {
                if (!due.policy().costsEverything(previous) || restoresWork(tip)) {
                    addLast(tip, end, last.size() > 1);
                }
            }
            previous = day;
        }
    }

    private boolean restoresWork(Commit commit) throws IOException {
        if (byCode.containsKey(Map.entry(clone.history().keyOf(commit), false))) {
            return false;
        }
        Optional<Commit> first = clone.earlierWithWorkOf(commit);
        return first.isPresent() && !due.policy().costsEverything(timeline.dayOf(first.get()));
    }

    private void addLast(Commit tip, Instant end, boolean hasRivals) throws IOException {
        long day = timeline.dayOf(tip);
        String reason = "the last one"
                + (day > 0 ? " of late day " + day : due.lastMinute().isPresent() ? " in time" : "")
                + (due.isExtended() ? " with your extension" : "");
        boolean isLast = clone.git()
                .lastWhere(
                        clone.tips().headsFrom(end),
                        commit -> timeline.timeOf(commit).isBefore(end))
                .contains(tip);
        Version version =
                add(tip, reason + (!isLast ? " without the handout's later code" : hasRivals ? " on its branch" : ""));
        if (due.lateDays(version.handIn().time()) < day) {
            HandIn again = timeline.handInOf(tip, version.handIn().code());
            versions.add(version.repeatedAs(again, EarlierVersions.before(tip, clone)));
        }
        if (version.is(Standing.DOUBTED)) {
            for (Commit sure : clone.lastBefore(
                    end, commit -> clone.provenance().doubtAbout(commit).isPresent())) {
                add(sure, "the last one before code that may not count");
            }
        }
    }

    /** Returns the version that stands for the commit's code. */
    private Version add(Commit commit, String reason) throws IOException {
        Map.Entry<String, Boolean> key = Map.entry(
                clone.history().keyOf(commit),
                clone.provenance().doubtAbout(commit).isPresent());
        if (!byCode.containsKey(key)) {
            if (byCode.size() >= OpenClone.VERSIONS_MAX) {
                throw new UnusableException("has more than " + OpenClone.VERSIONS_MAX + " versions that may count");
            }
            List<Version> found = clone.candidate(commit, reason, EarlierVersions.before(commit, clone));
            versions.addAll(found);
            byCode.put(key, found.getFirst());
            listed.add(commit);
        }
        return byCode.get(key);
    }

    private void addOtherBranches(OtherWork other, Commit newest) throws IOException {
        try {
            versions.addAll(other.onOtherBranches(newest));
        } catch (UnusableException e) {
            notices.add(new Notice(
                    Notice.Kind.OTHER_WORK,
                    "merged or rebased work may have been missed, since " + e.getMessage(),
                    "look through the clone's branches, and enter the one that counts as commit in --adjust"));
        }
    }

    /** A folder that a learner has sent, or that the instructor has edited, may have code that no commit has. */
    private Optional<Version> uncommitted(Version newest) throws IOException {
        Commit head = clone.tips().head();
        String code = query.codeInFolder().orElse(GradedCodeHasher.NONE);
        boolean hasDeadline = due.lastMinute().isPresent();
        if (code.equals(GradedCodeHasher.NONE)
                || code.equals(clone.history().codeOf(head))
                || hasDeadline
                        && versions.stream()
                                .anyMatch(version -> version.handIn().code().equals(code))) {
            return Optional.empty();
        }
        Version folder = new Version(
                timeline.handInOf(head, code),
                query.repository().submission().named(query.repository().nameOf("folder")),
                "the code in the folder",
                "which is not committed",
                Content.WORK,
                Standing.CANDIDATE,
                Optional.empty(),
                hasDeadline
                        ? List::of
                        : () -> Stream.concat(Stream.of(newest), newest.earlier().get().stream())
                                .toList());
        if (!hasDeadline) {
            versions.clear();
        } else if (query.typedDays().isEmpty()) {
            notices.add(new Notice(
                    Notice.Kind.HAND_IN,
                    Rule.COMMIT_TIME,
                    "no commit has the code that is in the folder, so it has the time of the last commit",
                    Notice.ENTER_DAYS));
        }
        versions.add(folder);
        return Optional.of(folder);
    }
}
