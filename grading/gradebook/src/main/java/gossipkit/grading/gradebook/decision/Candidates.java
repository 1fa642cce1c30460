package gossipkit.grading.gradebook.decision;

import gossipkit.grading.gradebook.ledger.DueTime;
import gossipkit.grading.gradebook.ledger.HandIn;
import gossipkit.grading.gradebook.ledger.History;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Policy;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.ledger.Version;
import gossipkit.grading.gradebook.ledger.Version.Standing;
import gossipkit.grading.report.marking.Lateness;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/** {@link Rule#CANDIDATES}: the versions of a clone that may count for one learner, and what each would cost. */
final class Candidates {

    /**
     * @param version the one to grade, which for late code is the first that had it
     * @param listed the one that was the last of its day
     * @param ahead earlier versions that are worth grading along with this one, since several have not compiled
     */
    record Candidate(
            Version version, Version listed, BigDecimal lateDays, Optional<Notice> doubt, List<Version> ahead) {

        boolean isBackdated() {
            return version != listed;
        }

        String label() {
            return isBackdated() ? version.label() + ", whose code you committed again later" : version.toString();
        }
    }

    private final History.Commits commits;
    private final Optional<BigDecimal> givenDays;
    private final DueTime due;
    private final Policy policy;
    private final Grades grades;
    private final List<Version> known;
    private final List<Candidate> accepted = new ArrayList<>();
    private final List<Candidate> refused = new ArrayList<>();

    /** @param givenDays date the newest code, and no other version costs more */
    Candidates(History.Commits commits, Optional<BigDecimal> givenDays, DueTime due, Policy policy, Grades grades) {
        this.commits = commits;
        this.givenDays = givenDays;
        this.due = due;
        this.policy = policy;
        this.grades = grades;
        this.known = new ArrayList<>(commits.versions());
        listed().forEach(this::add);
        commits.versions().stream()
                .filter(version -> version.is(Standing.REPEATED) && isOfAcceptedDay(version))
                .filter(this::failsToCompile)
                .forEach(this::addEarlier);
        if (accepted.stream().anyMatch(one -> one.version.hasWork())) {
            accepted.removeIf(one -> !one.version.hasWork());
        }
        // The first of equal marks wins. Among equal days, the newest code is the likeliest to end the search.
        accepted.sort(Comparator.comparing(Candidate::lateDays).thenComparing(one -> one.listed != commits.newest()));
    }

    /** In the order in which they win a tie. */
    List<Candidate> accepted() {
        return accepted;
    }

    /** Those that came too late. */
    List<Candidate> refused() {
        return refused;
    }

    boolean isAcceptedByDays(Candidate candidate) {
        return givenDays.isPresent() && candidate.listed == commits.newest();
    }

    private Stream<Version> listed() {
        return commits.versions().stream()
                .filter(version -> EnumSet.of(Standing.CANDIDATE, Standing.CHOSEN, Standing.DOUBTED)
                        .contains(version.standing()))
                .filter(version -> !isSettledByDays(version));
    }

    /** If the given days accept the code as git dates it, it does not matter when it was first written. */
    private boolean isSettledByDays(Version version) {
        return givenDays.isPresent()
                && version.question().map(Notice::rule).equals(Optional.of(Rule.REDATED))
                && commits.versions().stream()
                        .filter(other -> other.handIn().hasCodeOf(version.handIn()))
                        .anyMatch(other -> other == commits.newest()
                                || other.is(Standing.REPLACED) && dayOf(other) <= wholeGivenDays());
    }

    private void add(Version last) {
        Candidate candidate = candidateOf(last, last, List.of());
        boolean isInTime =
                isAcceptedByDays(candidate) || isOfAcceptedDay(last.is(Standing.CHOSEN) ? candidate.version : last);
        if (!isInTime || policy.scheme().isTooLate(Lateness.of(candidate.lateDays))) {
            refused.add(candidate);
            return;
        }
        accepted.add(candidate);
        if (failsToCompile(candidate.version)) {
            addEarlier(last);
        }
    }

    private boolean isOfAcceptedDay(Version version) {
        return dayOf(version) <= Math.max(policy.daysAllowed(), wholeGivenDays());
    }

    /** Goes back to the last version of the day that compiles. Each round of grading asks for twice as many. */
    private void addEarlier(Version last) {
        known.addAll(last.earlier().get());
        List<Version> earlier = last.earlier().get().stream()
                .filter(version -> !version.is(Standing.REPLACED))
                .toList();
        for (int index = 0; index < earlier.size(); index++) {
            List<Version> ahead = earlier.subList(index + 1, Math.min(earlier.size(), 2 * index + 1));
            accepted.add(candidateOf(earlier.get(index), last, ahead));
            if (!failsToCompile(accepted.getLast().version)) {
                return;
            }
        }
    }

    private boolean failsToCompile(Version version) {
        return version.content() == Version.Content.MISSING
                || Stream.of(Work.values())
                        .flatMap(work -> grades.scoreOf(version.name(), work).stream())
                        .anyMatch(score -> !score.compiles());
    }

    /** @param last the last version of the day, which is that one unless it does not compile */
    private Candidate candidateOf(Version listed, Version last, List<Version> ahead) {
        Version first = firstWithCodeOf(listed);
        BigDecimal byDate = BigDecimal.valueOf(dayOf(first));
        BigDecimal days = givenDays
                .map(given -> last == commits.newest() ? given : given.min(byDate))
                .orElse(byDate);
        Optional<Notice> doubt = listed.is(Standing.DOUBTED) ? listed.question() : doubtAboutDays(listed);
        return new Candidate(first, listed, days, doubt, ahead);
    }

    /** The version itself, unless its code was there on an earlier day. */
    private Version firstWithCodeOf(Version version) {
        Map<HandIn, Version> sure = new LinkedHashMap<>();
        known.stream()
                .filter(other -> other.is(Standing.CANDIDATE) || other.is(Standing.REPLACED))
                .forEach(other -> sure.putIfAbsent(other.handIn(), other));
        Version first = sure.getOrDefault(version.handIn().firstAmong(sure.keySet()), version);
        return dayOf(first) < dayOf(version) ? first : version;
    }

    /**
     * Days that the instructor has given for late work may not be meant for code that came even later, such as a
     * published solution. Zero days excuse all lateness, and so raise no doubt.
     */
    private Optional<Notice> doubtAboutDays(Version version) {
        long given = wholeGivenDays();
        LongPredicate earnsPoints = day ->
                day <= given || day <= policy.daysAllowed() && !policy.late().costsEverything(day);
        boolean followsAcceptedWork = given > 0
                && !earnsPoints.test(dayOf(version))
                && listed().anyMatch(other -> other.hasWork() && dayOf(other) > 0 && earnsPoints.test(dayOf(other)));
        return followsAcceptedWork
                ? Optional.of(Notice.noMark(
                        Rule.LATE_DAYS,
                        "the late days that you entered may be meant for earlier work",
                        "enter the commit that they are for as commit in --adjust"))
                : Optional.empty();
    }

    private long wholeGivenDays() {
        return givenDays.map(Policy::wholeDays).orElse(0L);
    }

    long dayOf(Version version) {
        return due.lateDays(version.handIn().time());
    }
}
