package gossipkit.tests.@lab@.harness;

import gossipkit.@lab@.@Lab@;
import gossipkit.@lab@.Level;
import gossipkit.net.Address;
import gossipkit.tests.Referee;
import gossipkit.tests.Trial;
import gossipkit.tests.protocol.LoneMember;
import java.util.List;

/** Plays steps on one member, and shows each call to the model. */
public final class History {

    private final Referee referee;
    private final LoneMember<@Lab@> member;
    private final Model model;

    private History(Referee referee) {
        this.referee = referee;
        this.member = new LoneMember<>(Members.PROTOCOL);
        this.model = new Model(referee, member);
    }

    /** Plays the steps, and fails if the model blames that task. */
    public static void demand(int task, List<Step> steps) {
        new Trial(steps, steps.size(), referee -> play(referee, steps), History::demandBasics).demandTask(task);
    }

    /** A class that throws at once ends each run early. Without this, it would pass the checks of later tasks. */
    private static void demandBasics() {
        play(Referee.ofRules(), List.of(Step.read(1)));
    }

    private static void play(Referee referee, List<Step> steps) {
        History history = new History(referee);
        history.look();
        referee.play(steps, history::step);
    }

    private void step(Step step) {
        Address peer = Members.PEERS.get((int) (step.level() % Members.PEERS.size()));
        switch (step.kind()) {
            case READ -> read(step.level());
            case RECEIVE -> receive(peer, step.level());
            case RECEIVE_AGAIN -> receive(peer, Math.max(1, model.highest()));
            case RECEIVE_JUST_ABOVE -> receive(peer, model.highest() + 1);
            default -> throw new IllegalArgumentException("this step is not played yet: " + step);
        }
        if (referee.looks()) {
            look();
        }
    }

    private void read(long level) {
        referee.begins(Model.HIGHEST);
        model.heard(Members.FIRST, level, member.call("read(" + level + ")", called -> called.read(level)));
    }

    private void receive(Address from, long level) {
        referee.begins(Model.HIGHEST);
        model.heard(from, level, member.receive(from, new Level(level)));
    }

    private void look() {
        referee.begins(Model.HIGHEST);
        model.showed(member.ask("highest()", @Lab@::highest));
    }
}
