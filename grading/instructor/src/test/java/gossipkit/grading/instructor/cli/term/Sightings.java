package gossipkit.grading.instructor.cli.term;

import gossipkit.grading.instructor.cli.term.Hosted.State;
import gossipkit.grading.instructor.cli.term.PushedTerm.Looks;
import gossipkit.grading.instructor.cli.term.Revision.Code;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** What the kit can know of one repository at a batch, and the times that rules 14 and 15 give to its commits. */
final class Sightings {

    final Set<Revision> commits = new LinkedHashSet<>();

    /** Only the looks that saw a change. */
    private final List<State> states = new ArrayList<>();

    private final Map<Code, LocalDateTime> lastLookWithout = new HashMap<>();
    private final Map<Code, LocalDateTime> firstLookWith = new HashMap<>();

    Sightings(PushedTerm term, Hosted repository, LocalDateTime now) {

        LocalDateTime previous = LocalDateTime.MIN;
        for (State state : term.seen(repository, now)) {
            if (states.isEmpty() || !states.getLast().tips().equals(state.tips())) {
                states.add(state);
                for (Revision commit : state.commits()) {
                    commits.add(commit);
                    lastLookWithout.putIfAbsent(commit.code, previous);
                    firstLookWith.putIfAbsent(commit.code, term.looks == Looks.NONE ? LocalDateTime.MAX : state.time());
                }
            }
            previous = state.time();
        }
    }

    Code newestCode() {
        return states.getLast().tips().get(Hosted.MAIN).code;
    }

    boolean has(Code code) {
        return firstLookWith.containsKey(code);
    }

    /** With the commits that a look saw there before a forced push, in the order in which they were seen. */
    List<Revision> on(String branch) {
        return states.stream()
                .flatMap(state -> state.commitsOn(branch).stream())
                .distinct()
                .toList();
    }

    /** Whether one commit continues the other, or has taken its place in a forced push. */
    boolean follows(Revision one, Revision other, String branch) {
        boolean wereSeenTogether =
                states.stream().anyMatch(state -> state.commitsOn(branch).containsAll(List.of(one, other)));
        return wereSeenTogether
                ? one.descendsFrom(other)
                : on(branch).indexOf(one) > on(branch).indexOf(other);
    }

    /** Rule 14. No commit is older than its parents. */
    LocalDateTime timeOf(Revision commit) {
        Stream<LocalDateTime> parents = commit.parents.stream().map(this::timeOf);
        return Stream.concat(Stream.of(betweenLooks(commit.code, commit.dates.committed())), parents)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** The time that the commit would have with the author's date, as far as the looks allow. */
    LocalDateTime writtenTimeOf(Revision commit) {
        return commit.dates.written().equals(commit.dates.committed())
                ? timeOf(commit)
                : betweenLooks(commit.code, commit.dates.written());
    }

    /** Rule 15. */
    LocalDateTime earliestTimeOf(Code code) {
        return commits.stream()
                .filter(commit -> commit.code.equals(code))
                .map(this::timeOf)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    private LocalDateTime betweenLooks(Code code, LocalDateTime date) {
        LocalDateTime notTooEarly = Collections.max(List.of(date, lastLookWithout.get(code)));
        return Collections.min(List.of(notTooEarly, firstLookWith.get(code)));
    }
}
