package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.ledger.HandIn;
import gossipkit.grading.gradebook.ledger.Version;
import gossipkit.grading.gradebook.ledger.Version.Content;
import gossipkit.grading.gradebook.ledger.Version.Standing;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The versions that stand in for the last commit of a day, if that does not compile. They are read on demand, once. */
final class EarlierVersions implements Supplier<List<Version>> {

    private static final String REASON = "the last one before commits that do not compile";

    private final CloneQuery query;
    private final Commit last;
    private final HandIn lastHandIn;
    private List<Version> versions;

    private EarlierVersions(CloneQuery query, Commit last, HandIn lastHandIn) {
        this.query = query;
        this.last = last;
        this.lastHandIn = lastHandIn;
    }

    /** The starter has nothing before it to fall back on, and code that the clone does not bring may well compile. */
    static Supplier<List<Version>> before(Commit last, OpenClone clone) throws IOException {
        boolean hasNone = clone.provenance().contentOf(last) == Content.STARTER
                || clone.history().absentPartOf(last).isPresent();
        return hasNone
                ? List::of
                : new EarlierVersions(clone.query(), last, clone.timeline().handInOf(last, GradedCodeHasher.NONE));
    }

    @Override
    public synchronized List<Version> get() {
        if (versions == null) {
            List<Version> found = new ArrayList<>();
            try (OpenClone clone = OpenClone.of(query)) {
                read(clone, found);
            } catch (IOException | RuntimeException e) {
                found.add(unreadable(CloneReader.refusal(query.repository().submission(), e)));
            }
            versions = List.copyOf(found);
        }
        return versions;
    }

    private void read(OpenClone clone, List<Version> found) throws IOException {
        Timeline timeline = clone.timeline();
        Commit start = clone.git().commit(last.id().name());
        long day = timeline.dayOf(start);
        // Entered days accept the newest code whenever it came, so the days that are not accepted count as one.
        long firstDay = query.typedDays().isPresent() && day > query.lastDay() ? query.lastDay() + 1 : day;
        Map<Commit, Instant> times = new HashMap<>();
        for (Commit commit : clone.git().walk(List.of(start), older -> timeline.dayOf(older) < firstDay)) {
            if (timeline.dayOf(commit) >= firstDay && timeline.dayOf(commit) <= day) {
                times.put(commit, timeline.timeOf(commit));
            }
        }
        Comparator<Commit> byTime =
                Comparator.<Commit, Instant>comparing(times::get).thenComparing(Commit::order);
        Set<String> codes = new HashSet<>(List.of(clone.history().keyOf(start)));
        for (Commit commit : times.keySet().stream().sorted(byTime.reversed()).toList()) {
            Content content = clone.provenance().contentOf(commit);
            boolean mayCount = content == Content.WORK || content == Content.STARTER;
            if (mayCount && codes.add(clone.history().keyOf(commit))) {
                if (codes.size() > OpenClone.VERSIONS_MAX) {
                    throw new UnusableException(
                            "has more than " + OpenClone.VERSIONS_MAX + " versions that do not compile");
                }
                found.addAll(clone.candidate(commit, REASON, List::of));
            }
        }
        if (clone.git().isShallow()) {
            throw GitHistory.shallow();
        }
    }

    private Version unreadable(Submission refused) {
        return new Version(
                lastHandIn,
                refused.named(query.repository().nameOf("before-" + last.id().name())),
                "a commit before " + last.id().name(),
                "which does not compile",
                Content.WORK,
                Standing.CANDIDATE,
                Optional.empty(),
                List::of);
    }
}
