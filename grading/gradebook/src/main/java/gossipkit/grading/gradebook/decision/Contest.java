package gossipkit.grading.gradebook.decision;

import gossipkit.grading.core.result.Points;
import gossipkit.grading.gradebook.decision.Candidates.Candidate;
import gossipkit.grading.gradebook.ledger.Author;
import gossipkit.grading.gradebook.ledger.DueTime;
import gossipkit.grading.gradebook.ledger.Entries;
import gossipkit.grading.gradebook.ledger.HandIn;
import gossipkit.grading.gradebook.ledger.History;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Policy;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.ledger.Source;
import gossipkit.grading.gradebook.ledger.Version;
import gossipkit.grading.gradebook.ledger.Version.Standing;
import gossipkit.grading.report.marking.Correction;
import gossipkit.grading.report.marking.Lateness;
import gossipkit.grading.report.marking.Mark;
import gossipkit.grading.report.marking.MarkTerms;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import gossipkit.grading.report.marking.Score;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the version of a clone that gives one learner the best mark, and asks for as few grades as it can. */
final class Contest {

    private static final Comparator<Mark> WORST_FIRST =
            Comparator.comparing(Mark::points).thenComparing(Mark::passed);

    private final Entries entries;
    private final Source source;
    private final History.Commits commits;
    private final Policy policy;
    private final Grades grades;
    private final DueTime due;
    private final DayCount count;
    private final Optional<BigDecimal> typedDays;
    private final Candidates candidates;
    private final Optional<Candidate> best;

    Contest(Author author, Source source, History.Commits commits, Policy policy, Grades grades) {
        this.entries = author.entries();
        this.source = source;
        this.commits = commits;
        this.policy = policy;
        this.grades = grades;
        due = policy.dueTimeOfCommits(source.authors());
        count = DayCount.of(author, source, policy);
        typedDays = policy.daysForCommits(entries);
        Optional<BigDecimal> givenDays = count.isLate() ? count.days() : typedDays;
        candidates = new Candidates(commits, givenDays, due, policy, grades);
        best = candidates.accepted().stream()
                .filter(one -> doubtAbout(one).isEmpty() && markOf(one).isPresent())
                .min(Comparator.comparing(one -> markOf(one).orElseThrow(), WORST_FIRST.reversed()));
    }

    Finding finding() {
        Optional<Candidate> shown = best.or(() -> candidates.accepted().stream().findFirst());
        Optional<Notice> missing = unreadDueDate().or(count::missing).or(this::whyNoWinner);
        List<Version> wanted = nextContenders();
        List<Version> asides = wanted.isEmpty() ? asidesThatMayGain() : List.of();

        List<Notice> notices = new ArrayList<>(count.notices());
        best.filter(one -> one.listed().is(Standing.CANDIDATE) && earnsPoints(one))
                .flatMap(one -> one.listed().question())
                .ifPresent(notices::add);
        asides.forEach(aside -> noticeOf(aside).ifPresent(notices::add));
        Optional<Notice> otherBranch = notices.stream()
                .filter(notice -> notice.rule() == Rule.OTHER_BRANCH)
                .findFirst();

        return new Finding(
                shown.map(Candidate::version),
                shown.map(this::termsOf).orElse(count.termsWith(entries)),
                shown.map(one -> note(one, missing.isEmpty())),
                missing,
                otherBranch.or(commits::blindSpot),
                shown.map(this::rulesOf).orElse(Set.of()),
                notices,
                Stream.concat(wanted.stream(), asides.stream())
                        .filter(this::isUngraded)
                        .toList());
    }

    private MarkTerms termsOf(Candidate candidate) {
        return due.lastMinute().isPresent()
                ? entries.termsFor(
                        candidate.lateDays(),
                        Optional.of(candidate.version().handIn().time()))
                : count.termsWith(entries);
    }

    private Set<Rule> rulesOf(Candidate winner) {
        Set<Rule> rules = EnumSet.of(Rule.CANDIDATES);
        if (winner.isBackdated()) {
            rules.add(Rule.SAME_CODE);
        }
        if (winner.version().handIn().evidence() == HandIn.Evidence.LOOK) {
            rules.add(Rule.COMMIT_TIME);
        }
        if (winner.version().content() == Version.Content.INSTRUCTORS) {
            rules.add(Rule.INSTRUCTORS_CODE);
        }
        return rules;
    }

    /** The next one to grade; none if no other can win. */
    private List<Version> nextContenders() {
        return contenders()
                .filter(one -> isUngraded(one.version()))
                .limit(1)
                .flatMap(one -> Stream.concat(Stream.of(one.version()), one.ahead().stream()))
                .toList();
    }

    /** Those that beat the best mark so far, or would if their code were perfect. */
    private Stream<Candidate> contenders() {
        return candidates.accepted().stream()
                .filter(one -> beatsBest(markOf(one).orElseGet(() -> highestMark(one.lateDays()))));
    }

    private boolean beatsBest(Mark mark) {
        return best.flatMap(this::markOf)
                .map(other -> WORST_FIRST.compare(mark, other) > 0)
                .orElse(true);
    }

    /** It does not matter whose code it is, or since when it is there, if it earns nothing. */
    private Optional<Notice> doubtAbout(Candidate candidate) {
        return candidate
                .doubt()
                .filter(doubt ->
                        earnsPoints(candidate) || doubt.rule() != Rule.FOREIGN_CODE && doubt.rule() != Rule.TURNED_UP);
    }

    private boolean earnsPoints(Candidate candidate) {
        return !policy.late().costsEverything(candidate.lateDays().longValue())
                && grades.scoreOf(candidate.version().name(), policy.scheme().work())
                        .map(score -> score.points().tenths() > 0)
                        .orElse(true);
    }

    private boolean isUngraded(Version version) {
        return grades.scoreOf(version.name(), policy.scheme().work()).isEmpty()
                && grades.whyWithheld(version.name()).isEmpty();
    }

    private Optional<Mark> markOf(Candidate candidate) {
        return markOf(candidate.version(), candidate.lateDays());
    }

    private Optional<Mark> markOf(Version version, BigDecimal lateDays) {
        if (isUngraded(version) || grades.whyWithheld(version.name()).isPresent()) {
            return Optional.empty();
        }
        Function<Work, Score> scores =
                work -> grades.scoreOf(version.name(), work).orElse(Score.of(Points.ZERO, ""));
        return Optional.of(policy.scheme().mark(scores, trialTerms(lateDays)));
    }

    private Mark highestMark(BigDecimal lateDays) {
        return policy.scheme().mark(_ -> Score.of(Points.of(100), ""), trialTerms(lateDays));
    }

    /** The report must show some commit even while parts are missing or a mark is set, so these are left out. */
    private MarkTerms trialTerms(BigDecimal lateDays) {
        Map<String, Correction> parts = new HashMap<>(entries.parts());
        policy.scheme().missingParts(entries.terms()).forEach(part -> parts.put(part, new Correction(Points.ZERO, "")));
        return new MarkTerms(entries.corrections(), parts, Optional.empty(), Lateness.of(lateDays));
    }

    private Optional<Notice> unreadDueDate() {
        boolean hasLateVersion = Stream.concat(candidates.accepted().stream(), candidates.refused().stream())
                .anyMatch(one -> candidates.dayOf(one.version()) > 0);
        return hasLateVersion && typedDays.isEmpty()
                ? due.lastMinute().flatMap(source.authors()::unreadDueDate)
                : Optional.empty();
    }

    private Optional<Notice> whyNoWinner() {
        if (candidates.accepted().stream().noneMatch(one -> one.version().hasWork())) {
            Optional<Candidate> tooLate = lateWork()
                    .or(() -> candidates.accepted().isEmpty()
                            ? candidates.refused().stream().findFirst()
                            : Optional.empty());
            if (tooLate.isPresent()) {
                return tooLate.map(this::whyTooLate);
            }
        }
        return contenders().flatMap(one -> whyUndecided(one).stream()).findFirst();
    }

    private Optional<Candidate> lateWork() {
        return candidates.refused().stream()
                .filter(one -> one.version().hasWork())
                .findFirst();
    }

    private Notice whyTooLate(Candidate work) {
        Optional<Notice> foreign = work.doubt().filter(doubt -> doubt.rule() == Rule.FOREIGN_CODE);
        if (foreign.isPresent()) {
            return foreign.get()
                    .asNoMark(work.label() + ", is late, and " + foreign.get().text());
        }
        boolean byDays = candidates.isAcceptedByDays(work);
        BigDecimal days = byDays ? work.lateDays() : BigDecimal.valueOf(candidates.dayOf(work.listed()));
        long most = byDays ? policy.late().maxDays().orElseThrow() : policy.daysAllowed();
        return Notice.noMark(
                Rule.TOO_LATE,
                (byDays || entries.commit().isPresent() ? "" : "no commit in time has any work: ") + work.listed()
                        + ", is "
                        + MarkingScheme.lateness(days) + (byDays ? " by the days that are entered" : "") + ", and "
                        + (most == 0 ? "no late work is accepted" : "the course accepts at most " + most),
                "to accept it, set until or days in --adjust");
    }

    private Optional<Notice> whyUndecided(Candidate candidate) {
        String rival = candidate.label() + ", may give the best mark, but ";
        String without = best.flatMap(this::markOf)
                .map(mark -> ". Without it, the mark is " + mark.points())
                .orElse("");
        return doubtAbout(candidate)
                .map(doubt -> doubt.asNoMark(rival + doubt.text() + without)
                        .withOtherMark(markOf(candidate).map(Mark::points)))
                .or(() -> grades.whyWithheld(candidate.version().name())
                        .map(why -> Notice.noMark(
                                Rule.UNSEEN_WORK,
                                rival + "has no score: " + why,
                                "to count another, enter it as commit in --adjust")));
    }

    private List<Version> asidesThatMayGain() {
        if (entries.mark().isPresent()
                || !policy.scheme().missingParts(entries.terms()).isEmpty()) {
            return List.of();
        }
        return commits.versions().stream()
                .filter(version ->
                        version.is(Standing.ASIDE) || version.is(Standing.OLDER_ASIDE) && isNewerThanBest(version))
                .filter(aside ->
                        typedDays.isEmpty() || aside.question().orElseThrow().kind() != Notice.Kind.HAND_IN)
                .filter(aside -> !policy.scheme().isTooLate(Lateness.of(daysOf(aside))))
                .filter(aside -> beatsBest(highestMark(daysOf(aside))))
                .toList();
    }

    private boolean isNewerThanBest(Version version) {
        return best.map(one ->
                        version.handIn().time().isAfter(one.version().handIn().time()))
                .orElse(true);
    }

    private BigDecimal daysOf(Version aside) {
        return typedDays.orElse(BigDecimal.valueOf(candidates.dayOf(aside)));
    }

    private Optional<Notice> noticeOf(Version aside) {
        Notice notice = aside.question().orElseThrow();
        Optional<Mark> other = markOf(aside, daysOf(aside));
        return other.isEmpty()
                ? Optional.of(notice.withText(notice.text() + ". The kit cannot compute the other mark"))
                : other.filter(this::beatsBest).map(mark -> notice.withOtherMark(Optional.of(mark.points())));
    }

    /** Tells the learner which commit is graded, and why no other is. */
    private String note(Candidate shown, boolean isFinal) {
        boolean hasLateWork = candidates.refused().stream()
                .filter(one -> one.version().hasWork() && one.listed().is(Standing.CANDIDATE))
                .anyMatch(
                        one -> !one.version().handIn().hasCodeOf(shown.version().handIn()));
        return "graded " + shown.label()
                + (candidates.accepted().size() > 1 && isFinal ? "; no other accepted commit gives a better mark" : "")
                + (hasLateWork ? "; your later code came too late to count" : "");
    }
}
