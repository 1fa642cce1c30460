package gossipkit.tests.rumour.harness;

import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourSettings;
import gossipkit.tests.Referee;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Trial;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Plays generated steps with one member, and a model beside it. */
public final class Conversation {

    private static final String[] ALL_RULES = {
        "H1", "H2", "H3", "V1", "K1", "P1", "P2", "C1", "C2", "Q1", "Q2", "E1", "E2"
    };

    private static final List<Step.Kind> NEWS = List.of(Step.Kind.PUSH, Step.Kind.PUBLISH);

    /** The task that asks for all rules together. */
    public static final int SPREAD = 8;

    private final Member ann;
    private final Referee referee;
    private final Set<Rumour> told = new HashSet<>();

    private Conversation(Member ann, Referee referee) {
        this.ann = ann;
        this.referee = referee;
    }

    /**
     * Plays the steps, and looks at what those rules demand. Unless V1 is among them, a failure counts only if it remains
     * without the steps whose news the submission fails to store: task 1 charges for these.
     */
    public static void demand(List<Step> steps, RumourSettings settings, String... rules) {
        try {
            play(steps, settings, Referee.ofRules(rules), rules);
        } catch (RuleBroken broken) {
            if (Referee.ofRules(rules).isFor("V1")) {
                throw broken;
            }
            play(withoutLostNews(steps), settings, Referee.ofRules(rules), rules);
        }
    }

    private static List<Step> withoutLostNews(List<Step> steps) {
        // A submission that stores nothing must not pass because no news is left.
        if (stores(steps) || NEWS.stream().noneMatch(kind -> stores(List.of(new Step(kind, 0, 0, 0))))) {
            return steps;
        }
        List<Step> kept = new ArrayList<>();
        for (Step step : steps) {
            kept.add(step);
            if (!stores(kept)) {
                kept.remove(kept.size() - 1);
            }
        }
        return kept;
    }

    /** Whether the submission stores the news of those steps if nothing else happens, as in task 1. */
    private static boolean stores(List<Step> steps) {
        List<Step> news =
                steps.stream().filter(step -> NEWS.contains(step.kind())).toList();
        try {
            demand(news, RumourSettings.defaults(), "V1");
            return true;
        } catch (RuleBroken lost) {
            return false;
        }
    }

    /** The steps, to be judged by all rules. Steps that choose a setting win over those that are given. */
    public static Trial trial(List<Step> steps, RumourSettings settings) {
        boolean large = steps.stream().anyMatch(step -> step.kind() == Step.Kind.TICKS);
        return new Trial(
                List.of(steps, settings),
                steps.size() + (large ? Trial.LARGE : 0),
                referee -> play(steps, settings, referee, ALL_RULES),
                () -> Demands.demandDelivered(
                        "H1.news-is-delivered", Member.start().publish(Values.CAKE), Values.CAKE));
    }

    private static void play(List<Step> steps, RumourSettings settings, Referee referee, String... rules) {
        int[] values = {settings.fanout(), settings.coolAfter(), settings.pullEvery(), settings.maxRumours()};
        steps.stream()
                .filter(step -> step.kind() == Step.Kind.SETTING)
                .forEach(step -> values[step.peer()] = step.first());
        referee.begins(SPREAD);
        Member ann = Member.watched(new RumourSettings(values[0], values[1], values[2], values[3]), rules);
        referee.play(steps, new Conversation(ann, referee)::play);
    }

    private void play(Step step) {
        ann.looksAtViews(referee.looks());
        switch (step.kind()) {
            case PUSH, PUSH_SOME -> {
                told.addAll(List.of(step.rumours()));
                ann.hears(step.from(), step.rumours());
            }
            case PUBLISH -> publish(step.rumours()[0]);
            case TICK, TICK_SOME -> ann.tick(step.reachable());
            case LONELY_TICK -> ann.tick(List.of());
            case KNOWN, KNOWN_SOME -> ann.learnsKnown(step.from(), step.rumours());
            case PULL, PULL_SOME -> ann.isAsked(step.from(), step.rumours());
            case WAIT -> ann.waitForTick();
            case TICKS -> repeat(step.last(), () -> ann.tick(step.reachable()));
            case KNOWNS -> repeat(step.last(), () -> ann.learnsKnown(step.from(), Samples.RUMOURS.get(step.first())));
            default -> {
                // A setting holds from the start.
            }
        }
    }

    private void repeat(int times, Runnable call) {
        for (int done = 1; done <= times; done++) {
            ann.looksAtViews(done == times);
            call.run();
        }
    }

    /** What is published is new, so nobody has told it before. */
    private void publish(Rumour rumour) {
        if (told.add(rumour)) {
            ann.publish(rumour);
        }
    }
}
