package gossipkit.grading.instructor.cli.term;

import gossipkit.grading.instructor.cli.term.MarkModel.Mark;
import gossipkit.grading.instructor.cli.term.MarkModel.Version;
import gossipkit.grading.instructor.cli.term.Revision.Code;
import gossipkit.grading.instructor.cli.term.Term.Student;
import java.time.LocalDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Rules 8 and 10 for one learner and one repository: which commits compete, and what each earns. */
record Candidates(PushedTerm term, Student student, Sightings seen) {

    /** No term has a commit on a later day. */
    private static final int LAST_DAY = 20;

    record Candidate(Revision commit, int lateDays, Mark mark) {
        boolean gainsOver(Candidate other) {
            return Mark.ORDER.compare(mark, other.mark) > 0;
        }
    }

    /** The handout's own commit is always there, so something counts. */
    Candidate best(String branch) {
        return best(lastOfEachDay(branch, seen::timeOf).stream().map(this::of).toList())
                .orElseThrow();
    }

    /** The best of the commits that were first written on an earlier day, if each had that day. */
    Optional<Candidate> bestAsWritten(String branch) {
        return best(lastOfEachDay(branch, seen::writtenTimeOf).stream()
                .filter(commit -> dayOf(seen.writtenTimeOf(commit)) < dayOf(seen.timeOf(commit)))
                .map(this::asWritten)
                .toList());
    }

    Candidate of(Revision commit) {
        return at(commit, seen.earliestTimeOf(commit.code));
    }

    private Candidate asWritten(Revision commit) {
        return at(commit, seen.writtenTimeOf(commit));
    }

    /** Whether the learner has changed the code in that commit or before it, as far as the kit can tell. */
    boolean isWork(Revision commit) {
        return !commit.code.equals(Code.STARTER) && !isKnownSolution(commit);
    }

    boolean isAccepted(Revision commit) {
        return of(commit).lateDays <= term.marks.daysAllowed();
    }

    boolean isAcceptedAsWritten(Revision commit) {
        return asWritten(commit).lateDays <= term.marks.daysAllowed();
    }

    private Candidate at(Revision commit, LocalDateTime time) {
        int days = dayOf(time);
        return new Candidate(commit, days, term.marks.mark(student, new Version(commit.code.earned(), days)));
    }

    private static Optional<Candidate> best(List<Candidate> all) {
        return all.stream()
                .max(Comparator.comparing(Candidate::mark, Mark.ORDER)
                        .thenComparing(Candidate::lateDays, Comparator.reverseOrder()));
    }

    /** Until a merge joins two lines of commits, each has a last one. */
    private List<Revision> lastOfEachDay(String branch, Function<Revision, LocalDateTime> clock) {
        List<Revision> usable = seen.on(branch).stream()
                .filter(commit -> commit.code.compiles() && !isKnownSolution(commit))
                .toList();
        return IntStream.rangeClosed(0, Math.min(LAST_DAY, term.marks.daysAllowed()))
                .mapToObj(day -> usable.stream()
                        .filter(commit -> dayOf(clock.apply(commit)) <= day)
                        .toList())
                .distinct()
                .flatMap(byThen -> byThen.stream()
                        .filter(commit -> byThen.stream().noneMatch(other -> seen.follows(other, commit, branch))))
                .distinct()
                .toList();
    }

    private boolean isKnownSolution(Revision commit) {
        return term.handoutIsKnown && commit.code.equals(Code.SOLUTION);
    }

    private int dayOf(LocalDateTime time) {
        return term.marks.dayOf(student.team, time);
    }
}
