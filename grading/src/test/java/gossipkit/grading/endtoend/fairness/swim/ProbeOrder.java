package gossipkit.grading.endtoend.fairness.swim;

import gossipkit.swim.MemberId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The shuffled list of the members to probe (P1). */
final class ProbeOrder {

    private final Dice dice;
    private final List<MemberId> passed = new ArrayList<>();
    private final List<MemberId> ahead = new ArrayList<>();

    ProbeOrder(Dice dice) {
        this.dice = dice;
    }

    void add(MemberId id) {
        boolean awaitsShuffle = ahead.isEmpty() && Choice.RESHUFFLE.is("before-first-ping");
        int place = awaitsShuffle ? -1 : newcomerPlace();
        if (place < 0) {
            passed.add(id);
        } else {
            ahead.add(place, id);
        }
    }

    void remove(MemberId id) {
        passed.remove(id);
        ahead.remove(id);
    }

    Optional<MemberId> next() {
        shuffleIfPassIsOver();
        if (ahead.isEmpty()) {
            return Optional.empty();
        }
        MemberId id = ahead.remove(0);
        passed.add(id);
        if (Choice.RESHUFFLE.is("after-last-ping")) {
            shuffleIfPassIsOver();
        }
        return Optional.of(id);
    }

    /** How many members are pinged before a newcomer; negative if it waits for the next pass. */
    private int newcomerPlace() {
        return switch (Choice.NEWCOMER.chosen()) {
            case "random-ahead" -> dice.below(ahead.size() + 1);
            case "random-anywhere" -> dice.below(passed.size() + ahead.size() + 1) - passed.size();
            case "next" -> 0;
            case "last" -> ahead.size();
            case "next-pass" -> -1;
            default -> throw Choice.NEWCOMER.unhandled();
        };
    }

    private void shuffleIfPassIsOver() {
        if (ahead.isEmpty()) {
            ahead.addAll(dice.shuffled(passed));
            passed.clear();
        }
    }
}
