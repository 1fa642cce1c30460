package gossipkit.grading.instructor.cli.term;

import static gossipkit.grading.instructor.cli.term.Hosted.MAIN;
import static gossipkit.grading.instructor.cli.term.Hosted.SIDE;

import gossipkit.grading.instructor.cli.term.Candidates.Candidate;
import gossipkit.grading.instructor.cli.term.MarkModel.Mark;
import gossipkit.grading.instructor.cli.term.PushedTerm.Decision;
import gossipkit.grading.instructor.cli.term.PushedTerm.Looks;
import gossipkit.grading.instructor.cli.term.Revision.Code;
import gossipkit.grading.instructor.cli.term.Term.Student;
import java.time.LocalDateTime;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Rules 4 to 20 of RULES.md for the repositories of a term, at one batch. It uses no code of the kit. */
final class HandInModel {

    /**
     * @param obstacles the rules that leave no mark; the kit must cite one of them
     * @param hasBetterBranch whether rule 9 asks for a notice
     */
    record Verdict(Mark mark, Set<Integer> obstacles, boolean hasBetterBranch) {
        /** The mark and the pass, as final.csv has them. */
        String result() {
            return obstacles.isEmpty() ? mark.points() + " " + mark.passed() : "";
        }
    }

    private final PushedTerm term;
    private final LocalDateTime now;
    private final Map<Hosted, Sightings> sightings = new IdentityHashMap<>();

    HandInModel(PushedTerm term, LocalDateTime now) {
        this.term = term;
        this.now = now;
        term.repositories.forEach(repository -> sightings.put(repository, new Sightings(term, repository, now)));
    }

    /** Has several verdicts if each of a team's repositories has the other's newest code, since either may count. */
    List<Verdict> of(Student student) {
        List<Hosted> own = term.repositoriesOf(student.team);
        return switch (term.decisions.get(student.team)) {
            case Decision.OfCommit(Revision commit) -> List.of(ofCommit(student, own.getFirst(), commit));
            case Decision.OfBranch(String branch) -> List.of(ofBranch(student, own.getFirst(), branch));
            case Decision.OfSubmission(Hosted named) -> List.of(ofBranch(student, named, MAIN));
            case null -> {
                List<Verdict> verdicts = own.stream()
                        .filter(one -> own.stream().allMatch(other -> covers(student, one, other)))
                        .map(one -> ofBranch(student, one, MAIN))
                        .toList();
                yield verdicts.isEmpty() ? List.of(new Verdict(new Mark(0, false), Set.of(5), false)) : verdicts;
            }
        };
    }

    /** Rule 5: whether the other repository does not count beside this one. */
    private boolean covers(Student student, Hosted one, Hosted other) {
        return isUntouched(student, other)
                || !isUntouched(student, one)
                        && sightings.get(one).has(sightings.get(other).newestCode());
    }

    private boolean isUntouched(Student student, Hosted repository) {
        return sightings.get(repository).commits.stream().noneMatch(candidates(student, repository)::isWork);
    }

    /** Rule 13. */
    private Verdict ofCommit(Student student, Hosted repository, Revision commit) {
        Candidates candidates = candidates(student, repository);
        return new Verdict(candidates.of(commit).mark(), candidates.isAccepted(commit) ? Set.of() : Set.of(20), false);
    }

    private Verdict ofBranch(Student student, Hosted repository, String branch) {
        Candidates candidates = candidates(student, repository);
        Candidate best = candidates.best(branch);
        boolean earnsNothing = best.mark().tenths() == 0;
        boolean isDecided = term.decisions.containsKey(student.team);
        boolean hasBetterBranch = branch.equals(MAIN) && hasBetterBranch(candidates, best);
        List<Revision> works =
                candidates.seen().on(branch).stream().filter(candidates::isWork).toList();
        boolean isTooLate = !works.isEmpty() && works.stream().noneMatch(candidates::isAccepted);
        Revision decisive = isTooLate ? works.getLast() : best.commit();
        Map<Integer, Boolean> applies = Map.of(
                6, earnsNothing && !isDecided && wroteElsewhere(student),
                9, earnsNothing && hasBetterBranch,
                11, decisive.code.equals(Code.SOLUTION) && isShared(term.solution, repository),
                12, earnsNothing && term.looks != Looks.NONE && term.marks.dayOf(student.team, now) == 0,
                16,
                        isTooLate
                                ? works.stream().anyMatch(candidates::isAcceptedAsWritten)
                                : candidates
                                        .bestAsWritten(branch)
                                        .filter(one -> one.gainsOver(best))
                                        .isPresent(),
                17, term.looks == Looks.NONE && hasTurnedUp(student, repository, best),
                20, isTooLate);
        Set<Integer> obstacles = new TreeSet<>(applies.keySet());
        obstacles.removeIf(rule -> !applies.get(rule));
        return new Verdict(best.mark(), obstacles, hasBetterBranch);
    }

    private static boolean hasBetterBranch(Candidates candidates, Candidate best) {
        Sightings seen = candidates.seen();
        if (seen.on(SIDE).isEmpty()) {
            return false;
        }
        Candidate other = candidates.best(SIDE);
        return other.gainsOver(best)
                && !seen.on(MAIN).contains(other.commit())
                && seen.timeOf(other.commit()).isAfter(seen.earliestTimeOf(best.commit().code));
    }

    private boolean wroteElsewhere(Student student) {
        List<Hosted> own = term.repositoriesOf(student.team);
        return term.repositories.stream()
                .filter(repository -> !own.contains(repository))
                .flatMap(repository -> sightings.get(repository).commits.stream())
                .anyMatch(commit -> commit.author.equals(student.name));
    }

    private boolean isShared(Revision commit, Hosted repository) {
        return term.students.stream()
                .map(student -> term.repositoriesOf(student.team))
                .filter(ofTeam -> !ofTeam.contains(repository))
                .flatMap(List::stream)
                .anyMatch(other -> sightings.get(other).commits.contains(commit));
    }

    /** Whether the best commit is better than all that the first batch after the last accepted day could count. */
    private boolean hasTurnedUp(Student student, Hosted repository, Candidate best) {
        Optional<Sightings> atClosing = term.batches.stream()
                .filter(time -> time.isBefore(now) && term.marks.isAfterLastAcceptedDay(student.team, time))
                .findFirst()
                .map(time -> new Sightings(term, repository, time));
        return atClosing
                .filter(then -> !then.commits.contains(best.commit()))
                .filter(then -> best.gainsOver(new Candidates(term, student, then).best(MAIN)))
                .isPresent();
    }

    private Candidates candidates(Student student, Hosted repository) {
        return new Candidates(term, student, sightings.get(repository));
    }
}
