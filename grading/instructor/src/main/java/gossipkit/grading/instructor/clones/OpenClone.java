package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.ledger.DueTime;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Version;
import gossipkit.grading.gradebook.ledger.Version.Content;
import gossipkit.grading.gradebook.ledger.Version.Standing;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** A clone whose history is open for reading, with the times and the code of its commits. */
record OpenClone(
        CloneQuery query, GitHistory git, Tips tips, Timeline timeline, CodeHistory history, Provenance provenance)
        implements AutoCloseable {

    /** Each may have to be graded, so that one clone could otherwise hold up a batch. */
    static final int VERSIONS_MAX = 100;

    static OpenClone of(CloneQuery query) throws IOException {
        Clone clone = query.repository();
        GitHistory git = clone.open();
        try {
            Optional<Set<Commit>> seenBefore = Optional.empty();
            if (query.seenTips().isPresent()) {
                List<Commit> tips = new ArrayList<>();
                for (String id : query.seenTips().get()) {
                    git.find(id).ifPresent(tips::add);
                }
                seenBefore = Optional.of(git.ancestorsOf(tips));
            }
            CodeHistory history = new CodeHistory(git, query.code());
            return new OpenClone(
                    query,
                    git,
                    clone.tipsIn(git),
                    new Timeline(git, clone.looks(), query.due()),
                    history,
                    new Provenance(clone.name(), git, history, query.cohort(), seenBefore));
        } catch (IOException | RuntimeException e) {
            git.close();
            throw e;
        }
    }

    OpenClone withTips(Tips others) {
        return new OpenClone(query, git, others, timeline, history, provenance);
    }

    DueTime due() {
        return query.due();
    }

    /** The last commits of the graded branch before {@code end}, one for each version of the code. */
    List<Commit> lastBefore(Instant end, GitHistory.Condition skipped) throws IOException {
        GitHistory.Condition counts = commit ->
                timeline.timeOf(commit).isBefore(end) && !provenance.isPublished(commit) && !skipped.test(commit);
        List<Commit> last = new ArrayList<>();
        for (Commit head : tips.headsFrom(end)) {
            List<Commit> ofNewerHeads = List.copyOf(last);
            for (Commit commit : git.lastWhere(List.of(head), counts)) {
                if (!last.contains(commit) && !isReplacedByAny(commit, ofNewerHeads)) {
                    last.add(commit);
                }
            }
        }
        return last.size() > 1 ? history.latestOf(last) : last;
    }

    /** What a forced push has removed still counts, unless work that was written later has taken its place. */
    private boolean isReplacedByAny(Commit removed, List<Commit> others) throws IOException {
        for (Commit other : others) {
            if (isOwnWork(other) && timeline.timeOf(history.originOf(other)).isAfter(timeline.timeOf(removed))) {
                return true;
            }
        }
        return false;
    }

    /** The commits that the graded branch has, or has had since the due time. */
    Set<Commit> gradedLine() throws IOException {
        return git.ancestorsOf(tips.headsFrom(due().end()));
    }

    /** Finds the commit that shows since when the work of a late commit is there, if that is an earlier day. */
    Optional<Commit> earlierWithWorkOf(Commit late) throws IOException {
        long day = timeline.dayOf(late);
        if (day == 0 || provenance.contentOf(late) != Content.WORK) {
            return Optional.empty();
        }
        // Any commit in time will do, and the last is the likeliest. So usually only one has to be read.
        Map<Commit, Duration> distances = new HashMap<>();
        for (Commit commit :
                timeline.seen().isEmpty() ? git.ancestorsOf(List.of(late, tips.head())) : timeline.seen()) {
            if (timeline.dayOf(commit) < day) {
                distances.put(commit, Duration.between(due().end(), timeline.timeOf(commit)));
            }
        }
        List<Commit> earlier = new ArrayList<>(distances.keySet());
        earlier.sort(
                Comparator.comparing((Commit commit) -> !distances.get(commit).isNegative())
                        .thenComparing(commit -> distances.get(commit).abs())
                        .thenComparing(Commit::order));
        for (Commit commit : earlier) {
            if (history.haveSameCode(commit, late) && isOwnWork(commit)) {
                return Optional.of(commit);
            }
        }
        return Optional.empty();
    }

    private boolean isOwnWork(Commit commit) throws IOException {
        return provenance.contentOf(commit) == Content.WORK
                && provenance.doubtAbout(commit).isEmpty();
    }

    /** The commit as a candidate, with any doubt about it, and the earlier commit that may date its code. */
    List<Version> candidate(Commit commit, String reason, Supplier<List<Version>> earlier) throws IOException {
        Version plain = version(commit, reason, Standing.CANDIDATE, earlier);
        Optional<Notice> doubt = provenance.doubtAbout(commit);
        Version version = doubt.isPresent()
                ? plain.as(Standing.DOUBTED, doubt.get())
                : provenance
                        .noticeOfSharing(commit)
                        .map(notice -> plain.as(Standing.CANDIDATE, notice))
                        .orElse(plain);
        return withFirstOfCode(version, commit);
    }

    List<Version> withFirstOfCode(Version version, Commit commit) throws IOException {
        Optional<Commit> first = earlierWithWorkOf(commit);
        return first.isPresent()
                ? List.of(version, version(first.get(), "", Standing.REPLACED, List::of))
                : List.of(version);
    }

    Version version(Commit commit, String reason, Standing standing, Supplier<List<Version>> earlier)
            throws IOException {
        return new Version(
                timeline.handInOf(commit, history.codeOf(commit)),
                filesOf(commit),
                timeline.labelOf(commit),
                reason,
                provenance.contentOf(commit),
                standing,
                Optional.empty(),
                earlier);
    }

    /** Reads the commit once, so that damage counts as the clone's defect, and not later as the grader's fault. */
    private Submission filesOf(Commit commit) throws IOException {
        Clone clone = query.repository();
        Submission named = clone.submission().named(clone.nameOf(commit.id().name()));
        // The folder also has what a commit only points to, such as the files of a submodule.
        if (query.codeInFolder().equals(Optional.of(history.codeOf(commit))) && commit.equals(tips.head())) {
            return named;
        }
        try (Snapshot files = new Snapshot(clone.open(), commit)) {
            query.code().hasher().hashOf(clone.name(), files);
        } catch (UnusableException e) {
            return named.withDefect(e.getMessage());
        }
        return named.withSnapshot(() -> new Snapshot(clone.open(), commit));
    }

    @Override
    public void close() {
        git.close();
    }
}
