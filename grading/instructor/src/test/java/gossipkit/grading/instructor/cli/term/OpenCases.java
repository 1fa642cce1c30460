package gossipkit.grading.instructor.cli.term;

import gossipkit.grading.instructor.cli.term.PushedTerm.Decision;
import gossipkit.grading.instructor.cli.term.Term.Student;
import java.time.LocalDateTime;
import java.util.List;

/**
 * The cases that the model has no answer for, in one repository at one batch. Generated terms leave them out. In most,
 * the kit asks the teacher where the model, which knows what happened, could give a mark.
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
        return partners.stream().anyMatch(this::hasSameCodeInOtherCommits)
                || isDatedBeforeItsParent()
                || mergesTheSolutionOnALaterDay();
    }

    boolean includeDecision(Decision decision) {
        return decision instanceof Decision.OfCommit(Revision commit) && !candidates.isWork(commit)
                || decision instanceof Decision.OfSubmission(Hosted named)
                        && (hasAnotherDueTime(named) || isOneOfAnotherTeamsTwo(named));
    }

    /** Rule 5: two members have committed the same code independently. */
    private boolean hasSameCodeInOtherCommits(Sightings partner) {
        return !partner.commits.containsAll(seen.commits)
                && seen.commits.stream()
                        .filter(candidates::isWork)
                        .anyMatch(commit -> partner.has(commit.code) && !partner.commits.contains(commit));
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
