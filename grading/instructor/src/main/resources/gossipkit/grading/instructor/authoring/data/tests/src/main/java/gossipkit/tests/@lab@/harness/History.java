package gossipkit.tests.@lab@.harness;

import gossipkit.@lab@.@Lab@;
import gossipkit.tests.Referee;
import gossipkit.tests.Subject;
import gossipkit.tests.Trial;
import java.util.List;

/** Plays steps on one member, and shows each call to the model. */
public final class History {

    private final Referee referee;
    private final @Lab@ member;
    private final Model model;

    private History(Referee referee) {
        this.referee = referee;
        this.member = Subject.make(@Lab@.class, "a");
        this.model = new Model(referee);
    }

    /** Plays the steps, and fails if the model blames that task. */
    public static void demand(int task, List<Step> steps) {
        new Trial(steps, steps.size(), referee -> play(referee, steps), History::demandBasics).demandTask(task);
    }

    /** A class that throws at once ends each run early. Without this, it would pass the checks of later tasks. */
    private static void demandBasics() {
        play(Referee.ofRules(), List.of(Step.hear(1)));
    }

    private static void play(Referee referee, List<Step> steps) {
        History history = new History(referee);
        history.look();
        referee.play(steps, history::step);
    }

    private void step(Step step) {
        switch (step.kind()) {
            case HEAR -> hear(step.level());
            case HEAR_AGAIN -> hear(Math.max(1, model.highest()));
            case HEAR_JUST_ABOVE -> hear(model.highest() + 1);
            default -> throw new IllegalArgumentException("this step is not played yet: " + step);
        }
        if (referee.looks()) {
            look();
        }
    }

    private void hear(long level) {
        referee.begins(Model.HIGHEST);
        model.heard(level, member.hear(level));
    }

    private void look() {
        referee.begins(Model.HIGHEST);
        model.showed(member.highest());
    }
}
