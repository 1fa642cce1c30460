package gossipkit.grading.instructor.cli.term;

import static gossipkit.grading.instructor.cli.term.Hosted.MAIN;
import static gossipkit.grading.instructor.cli.term.Hosted.SIDE;

import gossipkit.grading.instructor.cli.term.Hosted.State;
import gossipkit.grading.instructor.cli.term.Revision.Code;
import gossipkit.grading.instructor.cli.term.Revision.Dates;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A learner who does random things with git, and pushes after each. */
final class Pusher {

    private enum Move {
        WORK,
        TYPO,
        PUSH_LATER,
        FORGE_DATE,
        COMMENT,
        REVERT,
        REBASE,
        REPLACE_LAST,
        PULL_SOLUTION,
        WORK_ON_SIDE,
        GET_HELP
    }

    private static final List<Move> MOVES = List.of(Move.values());

    /** Minutes from the deadline: around its end, around the end of the grace, on late days, and long after them. */
    private static final List<Integer> MINUTES =
            List.of(-4_000, -2_900, -1_500, -600, -61, 0, 1, 15, 16, 200, 1_440, 1_500, 2_500, 4_000, 6_000, 17_000);

    private final List<State> pushes = new ArrayList<>();
    private final SortedMap<String, Revision> tips = new TreeMap<>();
    private final List<Integer> unusedScores =
            IntStream.range(30, 99).boxed().collect(Collectors.toCollection(ArrayList::new));
    private final PushedTerm term;
    private final String name;
    private final RandomGenerator random;
    private int commits;

    Pusher(PushedTerm term, String name, RandomGenerator random) {
        this.term = term;
        this.name = name;
        this.random = random;
        tips.put(MAIN, term.handout);
        pushes.add(new State(term.handout.dates.committed(), new TreeMap<>(tips)));
    }

    /** Makes that many moves, and returns the state after each. */
    List<State> play(int moves) {
        for (int index :
                random.ints(0, MINUTES.size()).distinct().limit(moves).sorted().toArray()) {
            LocalDateTime now = term.course.deadline().plusMinutes(MINUTES.get(index));
            make(random.nextInt(4) == 0 ? Move.WORK : any(MOVES), now);
            pushes.add(new State(now, new TreeMap<>(tips)));
        }
        return pushes;
    }

    private void make(Move move, LocalDateTime now) {
        Revision head = tips.get(MAIN);
        Dates honest = Dates.of(now);
        Revision next = switch (move) {
            case WORK -> commit(newCode(true), name, honest, head);
            case TYPO -> commit(newCode(false), name, honest, head);
            case PUSH_LATER -> commit(newCode(true), name, Dates.of(sinceLastCommit(now)), head);
            case FORGE_DATE -> commit(newCode(true), name, Dates.of(forged(now)), head);
            case COMMENT -> commit(head.code, name, honest, head);
            case REVERT -> commit(earlierCode(head), name, honest, head);
            case REBASE -> rebase(head, random.nextInt(1, 3), now);
            case REPLACE_LAST ->
                commit(newCode(true), name, honest, isRewritable(head) ? head.parents.getFirst() : head);
            case PULL_SOLUTION -> pull(head, now);
            case WORK_ON_SIDE -> commit(newCode(true), name, honest, tips.getOrDefault(SIDE, head));
            case GET_HELP -> commit(newCode(true), any(term.students).name, honest, head);
        };
        tips.put(move == Move.WORK_ON_SIDE ? SIDE : MAIN, next);
    }

    private LocalDateTime sinceLastCommit(LocalDateTime now) {
        LocalDateTime soonAfter = tips.get(MAIN).dates.committed().plusSeconds(1);
        LocalDateTime yesterday = now.minusHours(30);
        return soonAfter.isAfter(yesterday) ? soonAfter : yesterday;
    }

    /** The date may be before that of the parent. */
    private LocalDateTime forged(LocalDateTime now) {
        LocalDateTime punctual = term.course.deadline().minusMinutes(5);
        return now.isAfter(punctual) ? punctual : now.minusDays(2);
    }

    private Code earlierCode(Revision head) {
        List<Code> own = head.history.stream()
                .map(commit -> commit.code)
                .filter(code -> !code.equals(Code.STARTER) && !code.equals(Code.SOLUTION))
                .toList();
        return own.isEmpty() ? head.code : any(own);
    }

    private Revision rebase(Revision commit, int count, LocalDateTime now) {
        if (count == 0 || !isRewritable(commit)) {
            return commit;
        }
        Revision parent = rebase(commit.parents.getFirst(), count - 1, now);
        return commit(commit.code, commit.author, new Dates(commit.dates.written(), now), parent);
    }

    private boolean isRewritable(Revision commit) {
        return commit.parents.size() == 1 && commit != term.solution;
    }

    /** Git fast-forwards an untouched repository. In a merge, the learner keeps either code. */
    private Revision pull(Revision head, LocalDateTime now) {
        Revision solution = term.solution;
        if (now.isBefore(solution.dates.committed()) || head.history.contains(solution)) {
            return head;
        }
        return head == term.handout
                ? solution
                : commit(any(List.of(head.code, solution.code)), name, Dates.of(now), head, solution);
    }

    private Code newCode(boolean compiles) {
        return new Code(unusedScores.remove(random.nextInt(unusedScores.size())), compiles);
    }

    private Revision commit(Code code, String author, Dates dates, Revision... parents) {
        commits++;
        return new Revision(name.substring(0, 3) + commits, code, author, dates, List.of(parents));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
