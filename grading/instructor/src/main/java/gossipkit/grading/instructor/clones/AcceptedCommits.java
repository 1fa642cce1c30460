package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.instructor.clones.GitHistory.UnusableException;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists the commits of a clone that may count: the last one in time, and the last one of each accepted late day. */
final class AcceptedCommits {

    /** Each may have to be graded, so that one clone could otherwise hold up a batch. */
    private static final int VERSIONS_MAX = 100;

    /**
     * @param day the late day that ended with the commit's code
     * @param reason why the commit is listed, for the learner
     */
    record Listed(Commit commit, long day, String reason) {}

    private final GradableCommits commits;
    private final CodeOrigin origin;
    private final DueTime due;
    private final Map<String, Listed> byCode = new LinkedHashMap<>();

    AcceptedCommits(GradableCommits commits, CodeOrigin origin, DueTime due) {
        this.commits = commits;
        this.origin = origin;
        this.due = due;
    }

    /** Adds the last commit of each branch up to the end of that late day. Day 0 is the time before the deadline. */
    void addLastOf(long day) throws IOException {
        Instant end = due.endOfDay(day);
        List<Commit> tips = commits.lastBefore(end, origin::isPublished);
        List<Commit> last = commits.git()
                .lastWhere(List.of(commits.head()), commit -> commit.time().isBefore(end));
        for (Commit tip : tips) {
            String limit = tips.size() > 1 ? " on its branch" : "";
            add(tip, lastOfItsDay(tip) + (last.contains(tip) ? limit : " without the handout's later code"));
            Optional<Commit> ownWork = origin.ownWorkBefore(tip, end);
            if (ownWork.isPresent() && origin.mayHaveReplaced(tip, ownWork.get())) {
                add(ownWork.get(), "the last one before code that may not be yours");
            }
        }
    }

    /** Adds only those last commits of that day that restore work from a day that does not cost everything. */
    void addRestoredOn(long day) throws IOException {
        for (Commit tip : commits.lastBefore(due.endOfDay(day), origin::isPublished)) {
            if (!byCode.containsKey(keyOf(tip))
                    && restoresCode(tip)
                    && commits.history().hasWork(tip)) {
                add(tip, lastOfItsDay(tip));
            }
        }
    }

    private boolean restoresCode(Commit commit) throws IOException {
        String code = commits.history().codeOf(commit);
        GitHistory.Condition earnsPointsWithIt = older -> !due.policy().costsEverything(due.lateDays(older.time()))
                && commits.history().codeOf(older).equals(code);
        return !commits.git()
                .lastWhere(List.of(commits.head()), earnsPointsWithIt)
                .isEmpty();
    }

    private String lastOfItsDay(Commit commit) {
        long day = due.lateDays(commit.time());
        return "the last one"
                + (day > 0 ? " of late day " + day : due.lastMinute().isPresent() ? " in time" : "");
    }

    /** Late code is as old as the earliest commit that has it. */
    private void add(Commit commit, String reason) throws IOException {
        String code = commits.history().codeOf(commit);
        if (byCode.containsKey(keyOf(commit))) {
            return;
        }
        long day = due.lateDays(commit.time());
        Commit dated = day == 0 || code.equals(GradedCodeHasher.NONE)
                ? commit
                : commits.history()
                        .handInOf(code, due.end(), commits.handout()::mayBeGraded)
                        .orElse(commit);
        boolean isBackdated = due.lateDays(dated.time()) < day;
        byCode.put(
                keyOf(commit),
                isBackdated
                        ? new Listed(dated, day, "whose code you committed again later")
                        : new Listed(commit, day, reason));
        if (byCode.size() > VERSIONS_MAX) {
            throw new UnusableException("has more than " + VERSIONS_MAX + " versions that may count");
        }
    }

    /** Adds the commit with the newest code, however late it is, and returns what stands for that code. */
    Listed addNewest() throws IOException {
        Commit newest = commits.lastBefore(Instant.MAX, origin::isPublished).get(0);
        return byCode.computeIfAbsent(
                keyOf(newest), first -> new Listed(newest, due.lateDays(newest.time()), "the last one"));
    }

    /** Commits in which the kit finds no code can still differ: one may lack the class, and another have two. */
    private String keyOf(Commit commit) throws IOException {
        String code = commits.history().codeOf(commit);
        return code.equals(GradedCodeHasher.NONE) ? commit.tree().name() : code;
    }

    Optional<Listed> withCode(String hash) {
        return Optional.ofNullable(byCode.get(hash));
    }

    List<Listed> all() {
        return List.copyOf(byCode.values());
    }
}
