package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.gradebook.ledger.DueTime;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.ledger.Version;
import gossipkit.grading.gradebook.ledger.Version.Standing;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Finds work that is no candidate by its date or its branch, but that the instructor might accept.
 *
 * @param candidates the commits that are listed already, the one in time first
 */
record OtherWork(OpenClone open, List<Commit> candidates) {

    /**
     * {@link Rule#REDATED}: for each accepted day, the last code that was first written then, but that git dates on a
     * later day. Only the instructor can tell a late rebase from late work in an amended commit.
     */
    List<Version> redated(List<Commit> late) throws IOException {
        Timeline timeline = open.timeline();
        Map<Long, List<Version>> byDay = new TreeMap<>();
        for (Commit commit : late.stream()
                .sorted(Comparator.comparing(Commit::order).reversed())
                .toList()) {
            Instant written = timeline.writtenAt(commit);
            long day = open.due().lateDays(written);
            if (day < timeline.dayOf(commit)
                    && day <= open.query().daysAllowed()
                    && !byDay.containsKey(day)
                    && commit.isEdit()
                    && open.history().changesCode(commit)
                    && mayBeOwnWork(commit)) {
                String reason =
                        "first written on " + open.due().text(commit.author().date());
                Notice doubt = Notice.noMark(
                        Rule.REDATED,
                        "git dates it later, as after a rebase or an amendment, or because it follows a later commit",
                        "enter the commit that counts as commit in --adjust, and " + day
                                + " as days to accept the earlier date");
                Version asDated = plain(commit, reason).as(Standing.REPLACED);
                byDay.put(
                        day,
                        List.of(asDated, asDated.at(open.due().local(written)).as(Standing.DOUBTED, doubt)));
            }
        }
        return byDay.values().stream().flatMap(List::stream).toList();
    }

    /** A rebased commit is a new one, so it may well have turned up since the last batch. */
    private boolean mayBeOwnWork(Commit commit) throws IOException {
        return open.provenance().contentOf(commit) == Version.Content.WORK
                && open.provenance()
                        .doubtAbout(commit)
                        .filter(doubt -> doubt.rule() != Rule.TURNED_UP)
                        .isEmpty();
    }

    /** {@link Rule#OTHER_BRANCH}: newer work on other branches, and late code that may come from a deleted one. */
    List<Version> onOtherBranches(Commit newest) throws IOException {
        List<Version> found = new ArrayList<>();
        Branches branches = new Branches(open);
        DueTime due = open.due();
        Commit first = candidates.getFirst();
        String inTimeCode = open.timeline().dayOf(first) == 0 ? open.history().codeOf(first) : GradedCodeHasher.NONE;
        Optional<Commit> inTime = branches.newestWhere(Predicate.not(inTimeCode::equals), due.end());
        if (inTime.isPresent()) {
            String place = branches.placeOf(inTime.get()).orElse("replaced by older code");
            found.addAll(versionsOf(inTime.get(), place, branches.isOlderThan(inTime.get(), inTimeCode, due.end())));
        }
        Instant end = open.query().typedDays().isPresent()
                ? Instant.MAX
                : due.endOfDay(open.query().daysAllowed());
        if (end.isAfter(due.end()) && !open.tips().isDetached()) {
            String newestCode = open.history().codeOf(newest);
            Optional<Commit> late = branches.newestWhere(Predicate.not(newestCode::equals), end);
            Optional<String> place = late.flatMap(branches::placeOf);
            if (place.isPresent() && open.timeline().dayOf(late.get()) > 0) {
                found.addAll(versionsOf(late.get(), place.get(), branches.isOlderThan(late.get(), newestCode, end)));
            }
        }
        for (Commit candidate : candidates) {
            if (inTime.isEmpty() || !open.history().haveSameCode(inTime.get(), candidate)) {
                lateMerge(candidate).ifPresent(found::add);
            }
        }
        return found;
    }

    private List<Version> versionsOf(Commit work, String place, boolean isOlder) throws IOException {
        for (Commit candidate : candidates) {
            if (open.history().haveSameCode(candidate, work)
                    && open.timeline().dayOf(candidate) <= open.timeline().dayOf(work)) {
                return List.of();
            }
        }
        if (!isOlder && reachedGradedBranchLater(work)) {
            return open.candidate(work, "whose code you merged later", EarlierVersions.before(work, open));
        }
        Version version = plain(work, "");
        return List.of(version.as(
                isOlder ? Standing.OLDER_ASIDE : Standing.ASIDE,
                new Notice(
                        Notice.Kind.OTHER_WORK,
                        version + " does not count, since it is " + place,
                        "enter the commit or branch that counts as commit in --adjust")));
    }

    /** A look has had that code, so a commit that brings it to the graded branch is as old as that. */
    private boolean reachedGradedBranchLater(Commit work) throws IOException {
        if (open.timeline().seen().contains(work)) {
            for (Commit commit : open.gradedLine()) {
                if (open.timeline().dayOf(commit) > open.timeline().dayOf(work)
                        && open.history().haveSameCode(commit, work)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** If a squashed branch was deleted, only the commit's subject reveals it. */
    private Optional<Version> lateMerge(Commit commit) throws IOException {
        boolean isMerge = commit.isSquash() || commit.parents().size() > 1;
        if (!isMerge
                || open.timeline().dayOf(commit) == 0
                || open.timeline().isKnownToBeLate(commit)
                || !open.history().changesCode(commit)) {
            return Optional.empty();
        }
        Version version = plain(commit, "");
        Notice notice = new Notice(
                Notice.Kind.HAND_IN,
                Rule.COMMIT_TIME,
                "late code first appears in a " + (commit.isSquash() ? "squash merge, " : "merge, ") + version,
                "if the merged work was on time, enter it as commit in --adjust, and 0 as days");
        return Optional.of(version.at(open.due().lastMinute().orElseThrow()).as(Standing.ASIDE, notice));
    }

    private Version plain(Commit commit, String reason) throws IOException {
        return open.version(commit, reason, Standing.CANDIDATE, List::of);
    }
}
