package gossipkit.grading.gradebook.versions;

import gossipkit.grading.core.result.Points;
import gossipkit.grading.gradebook.handin.Notice;
import gossipkit.grading.gradebook.marking.EnteredScores;
import gossipkit.grading.report.marking.LearnerTerms;
import gossipkit.grading.report.marking.LearnerTerms.Correction;
import gossipkit.grading.report.marking.Mark;
import gossipkit.grading.report.marking.MarkingScheme;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the version of a clone that gives one learner the best mark, and asks for as few grades as it can. */
final class VersionContest {

    static final Comparator<Mark> WORST_FIRST =
            Comparator.comparing(Mark::points).thenComparing(Mark::passed);

    /** An accepted version, with the late days that it costs this learner. */
    record Entry(Version version, LearnerTerms terms, Optional<Doubt> doubt) {

        String name() {
            return version.code().name();
        }

        BigDecimal lateDays() {
            return terms.lateDays.orElseThrow();
        }
    }

    private final CloneVersions clone;
    private final LearnerTerms terms;
    private final EnteredScores scores;
    private final List<Entry> entries = new ArrayList<>();
    private final List<Version> refused = new ArrayList<>();

    VersionContest(CloneVersions clone, LearnerTerms terms, EnteredScores scores) {
        this.clone = clone;
        this.terms = terms;
        this.scores = scores;
        for (Version version : clone.all()) {
            clone.lateDaysOf(version, terms)
                    .map(days -> new Entry(
                            version,
                            termsWith(days),
                            clone.doubtAbout(version, terms, scores.scheme().late())))
                    .filter(entry -> !scores.scheme().isTooLate(entry.terms))
                    .ifPresentOrElse(entries::add, () -> refused.add(version));
        }
        if (hasWork()) {
            entries.removeIf(entry -> !entry.version.hasWork());
        }
        // The first of equal marks wins. Among equal days, the newest code is the likeliest to end the search.
        entries.sort(
                Comparator.comparing(Entry::lateDays).thenComparing(entry -> !entry.version.equals(clone.newest())));
    }

    /** The report must show some commit while the instructor's parts are missing, so these count as 0 for now. */
    private LearnerTerms termsWith(BigDecimal lateDays) {
        LearnerTerms own = terms.withLateDays(lateDays);
        scores.scheme().missingParts(own).forEach(part -> own.parts.put(part, new Correction(Points.ZERO, "")));
        return own;
    }

    private boolean hasWork() {
        return entries.stream().anyMatch(entry -> entry.version.hasWork());
    }

    Stream<Version> accepted() {
        return entries.stream().map(Entry::version);
    }

    /** The next version to grade; empty if no other can win. */
    Optional<Version> next(Set<Version> graded) {
        return contenders()
                .map(Entry::version)
                .filter(version -> !graded.contains(version))
                .findFirst();
    }

    /** The entries that beat the best mark so far, or would if their code were perfect. */
    private Stream<Entry> contenders() {
        Optional<Mark> best = best().flatMap(this::markOf);
        return entries.stream()
                .filter(entry -> best.isEmpty()
                        || WORST_FIRST.compare(
                                        markOf(entry).orElseGet(() -> scores.highestMark(entry.terms)), best.get())
                                > 0);
    }

    private Optional<Entry> best() {
        return entries.stream()
                .filter(entry -> entry.doubt.isEmpty() && markOf(entry).isPresent())
                .min(Comparator.comparing(entry -> markOf(entry).orElseThrow(), WORST_FIRST.reversed()));
    }

    private Optional<Mark> markOf(Entry entry) {
        return scores.markOf(entry.name(), entry.terms);
    }

    /** Empty if the course accepts no version. */
    Optional<Entry> winner() {
        return best().or(() -> entries.stream().findFirst());
    }

    /** Why the winner gives no mark, once {@link #next} is empty. */
    Optional<Notice> whyNoMark() {
        if (entries.isEmpty() || !hasWork() && refused.stream().anyMatch(Version::hasWork)) {
            return Optional.of(tooLate(
                    refused.stream().filter(Version::hasWork).findFirst().orElse(clone.newest())));
        }
        return contenders().flatMap(entry -> whyUndecided(entry).stream()).findFirst();
    }

    private Notice tooLate(Version work) {
        Optional<BigDecimal> given = clone.lateDaysOf(work, terms);
        BigDecimal days = given.orElse(BigDecimal.valueOf(work.listedDay()));
        long most = given.isPresent() ? scores.scheme().late().maxDays().orElseThrow() : clone.daysAllowed();
        return new Notice(
                Notice.Kind.NO_MARK,
                "no commit in time has any work: " + work.label() + ", is " + MarkingScheme.lateness(days) + ", and "
                        + (most == 0 ? "no late work is accepted" : "the course accepts at most " + most),
                "to accept it, set until or days in --adjust");
    }

    private Optional<Notice> whyUndecided(Entry entry) {
        String rival = entry.version.label() + ", may give the best mark, but ";
        return entry.doubt
                .map(doubt -> new Notice(
                        Notice.Kind.NO_MARK,
                        rival + doubt.reason(),
                        doubt.remedy(),
                        best().flatMap(this::markOf).map(Mark::points)))
                .or(() -> scores.whyWithheld(entry.name())
                        .map(why -> new Notice(Notice.Kind.NO_MARK, rival + "has no score: " + why)));
    }

    /** Tells the learner which commit is graded, and why no other is. */
    String note(Version graded) {
        return "graded " + graded.label()
                + (entries.size() > 1 && whyNoMark().isEmpty() ? "; no other accepted commit gives a better mark" : "")
                + (refused.stream().anyMatch(Version::hasWork) ? "; your later code came too late to count" : "");
    }
}
