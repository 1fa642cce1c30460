package gossipkit.grading.instructor.cli.term;

import static gossipkit.grading.instructor.cli.term.Hosted.MAIN;
import static gossipkit.grading.instructor.cli.term.Hosted.SIDE;

import gossipkit.grading.instructor.cli.term.PushedTerm.Decision;
import gossipkit.grading.instructor.cli.term.PushedTerm.Looks;
import gossipkit.grading.instructor.cli.term.Term.Student;
import java.time.LocalDateTime;
import java.util.List;

/**
 * The cases in which the kit and the manual disagree, for one repository at one batch. Generated terms leave them out.
 * To generate a case again, delete its line in {@link #includeRepository} or {@link #includeDecision}.
 */
final class OpenCases {

    private final PushedTerm term;
    private final Student student;
    private final Hosted repository;
    private final LocalDateTime now;
    private final Sightings seen;
    private final Candidates candidates;

    OpenCases(PushedTerm term, Student student, Hosted repository, LocalDateTime now) {
        this.term = term;
        this.student = student;
        this.repository = repository;
        this.now = now;
        seen = new Sightings(term, repository, now);
        candidates = new Candidates(term, student, seen);
    }

    /** Whether the repository has an open case, alone or beside those that the team already has. */
    boolean includeRepository() {
        List<Sightings> partners = term.repositoriesOf(student.team).stream()
                .map(other -> new Sightings(term, other, now))
                .toList();
        return isRebasedAfterABatch()
                || partners.stream().anyMatch(this::isOutdatedButBetter)
                || partners.stream().anyMatch(this::hasSameCodeInOtherCommits)
                || isReplacedOnTheSameDay()
                || hasBranchBeforeALaterCommit()
                || isDatedBeforeItsParent()
                || mergesTheSolutionOnALaterDay()
                || turnsUpAndEarnsNothing();
    }

    boolean includeDecision(Decision decision) {
        return decision instanceof Decision.OfCommit(Revision commit) && hasCodeOfAnEarlierDay(commit)
                || decision instanceof Decision.OfSubmission(Hosted named) && hasAnotherDueTime(named)
                || decision instanceof Decision.OfSubmission(Hosted named) && isOneOfAnotherTeamsTwo(named);
    }

    /** Rules 15 and 16: without looks, a rebase moves code that an earlier batch has seen to a later day. */
    private boolean isRebasedAfterABatch() {
        return term.looks == Looks.NONE
                && seen.commits.stream()
                        .filter(commit -> dayOf(commit.dates.written()) < dayOf(commit))
                        .anyMatch(commit -> term.batches.stream()
                                .filter(commit.dates.committed()::isAfter)
                                .anyMatch(time -> new Sightings(term, repository, time).has(commit.code)));
    }

    /** Rule 5: a member's repository that does not count would give a better mark than the one that does. */
    private boolean isOutdatedButBetter(Sightings partner) {
        return partner.has(seen.newestCode())
                && candidates.best(MAIN).gainsOver(new Candidates(term, student, partner).best(MAIN));
    }

    /** Rule 5: two members have committed the same code independently. */
    private boolean hasSameCodeInOtherCommits(Sightings partner) {
        return !partner.commits.containsAll(seen.commits)
                && seen.commits.stream()
                        .filter(candidates::isWork)
                        .anyMatch(commit -> partner.has(commit.code) && !partner.commits.contains(commit));
    }

    /** Rule 8: a forced push replaces a commit that a look saw with other code of the same day. */
    private boolean isReplacedOnTheSameDay() {
        List<Revision> commits = seen.on(MAIN);
        return commits.stream()
                .anyMatch(old -> commits.stream()
                        .filter(one -> seen.follows(one, old, MAIN) && !one.descendsFrom(old))
                        .filter(one -> old.history.stream().noneMatch(before -> before.code.equals(one.code)))
                        .anyMatch(one -> dayOf(one) <= dayOf(old)));
    }

    /** Rule 9: on the day of work on another branch, the default branch gets a later commit that does not count. */
    private boolean hasBranchBeforeALaterCommit() {
        List<Revision> main = seen.on(MAIN);
        LocalDateTime counted = seen.earliestTimeOf(candidates.best(MAIN).commit().code);
        return seen.on(SIDE).stream()
                .filter(work -> !main.contains(work) && !counted.isAfter(seen.timeOf(work)))
                .anyMatch(work -> main.stream()
                        .anyMatch(one ->
                                dayOf(one) == dayOf(work) && !seen.timeOf(one).isBefore(seen.timeOf(work))));
    }

    /** Rule 16: both dates of a commit are on an earlier day than its parent. */
    private boolean isDatedBeforeItsParent() {
        return seen.commits.stream()
                .anyMatch(commit -> commit.parents.stream()
                        .anyMatch(parent -> dayOf(commit.dates.committed()) < dayOf(parent.dates.committed())));
    }

    /** Rule 14: a late merge keeps code that a look has seen, and so has the time of that look. */
    private boolean mergesTheSolutionOnALaterDay() {
        return !term.handoutIsKnown
                && seen.commits.stream()
                        .anyMatch(
                                commit -> commit.parents.size() > 1 && dayOf(commit) < dayOf(commit.dates.committed()));
    }

    /** Rule 17: a commit turns up after the last accepted day, and is no better than the starter. */
    private boolean turnsUpAndEarnsNothing() {

        return term.looks == Looks.NONE
                && candidates.best(MAIN).mark().tenths() == 0
                && seen.on(MAIN).stream()
                        .filter(commit -> candidates.isWork(commit) && candidates.isAccepted(commit))
                        .anyMatch(commit -> term.batches.stream()
                                .filter(time -> term.marks.isAfterLastAcceptedDay(student.team, time))
                                .anyMatch(time -> !repository.at(time).commits().contains(commit)));
    }

    /** Rules 14 and 15, for a commit that the teacher names. */
    private boolean hasCodeOfAnEarlierDay(Revision commit) {
        return seen.commits.stream().anyMatch(other -> other != commit && other.code.equals(commit.code))
                && dayOf(seen.earliestTimeOf(commit.code)) < dayOf(commit.dates.committed());
    }

    /** Rule 18: the owner of a named submission has another due time than the learner. */
    private boolean hasAnotherDueTime(Hosted named) {
        return !term.marks.due(ownerOf(named).team).equals(term.marks.due(student.team));
    }

    /** Rule 11: a named submission may share commits with the repository of its owner's partner. */
    private boolean isOneOfAnotherTeamsTwo(Hosted named) {
        return ownerOf(named).team != student.team
                && ownerOf(named).team.members().size() > 1;
    }

    private Student ownerOf(Hosted named) {
        return term.students.stream()
                .filter(one -> one.name.equals(named.owner()))
                .findFirst()
                .orElseThrow();
    }

    private int dayOf(Revision commit) {
        return dayOf(seen.timeOf(commit));
    }

    private int dayOf(LocalDateTime time) {
        return term.marks.dayOf(student.team, time);
    }
}
