package gossipkit.tests.swim.history;

import gossipkit.sim.ProtocolCrash;
import gossipkit.tests.Draw;
import gossipkit.tests.Referee;
import gossipkit.tests.Scripts;
import gossipkit.tests.SharedRuns;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.model.Symptom;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ArbitrarySupplier;
import org.apiguardian.api.API;

/**
 * Supplies the generated SWIM histories of a grade, and judges them for one task. All tasks get the same histories,
 * which cover the inputs of all tasks: a bug in probing may show only after a death.
 */
public final class Histories implements ArbitrarySupplier<List<Move>> {

    /** The number of histories, and so the tries of a check that plays them. */
    public static final int COUNT = 300;

    /** A pseudo task number for the check that no call throws. */
    static final int CRASHES = 0;

    private static final int WITH_USUAL_PERIODS = 60;
    private static final int SHORT_PERIOD_MILLIS = 200;
    private static final int EVENTS_MIN = 6;
    private static final int EVENTS_MAX = 30;
    private static final int EVENTS_OF_LONG_LIFE = 700;

    /** The history that would have EVENTS_MAX episodes. Fixed, so that adding a large history changes no random one. */
    private static final int FULL_LENGTH_INDEX = 285;

    @Override
    public Arbitrary<List<Move>> get() {
        return Scripts.of(
                "swim history",
                draw -> draw.number() < WITH_USUAL_PERIODS ? generate(draw) : withShortPeriods(generate(draw)));
    }

    /** An idle timer may fire every 10 ms, so long histories get short periods, unless they choose their own. */
    private static List<Move> withShortPeriods(List<Move> history) {
        return Stream.concat(Stream.of(Setting.Name.INTERVAL_MILLIS.is(SHORT_PERIOD_MILLIS)), history.stream())
                .toList();
    }

    /** The short ones come first, since their failures are easier to read. */
    private static List<Move> generate(Draw draw) {
        int number = draw.number();
        int randomOnes = COUNT - LargeHistories.ALL.size() - 1;
        if (number < randomOnes) {
            return new RandomHistory(draw).any(EVENTS_MIN + (EVENTS_MAX - EVENTS_MIN) * number / FULL_LENGTH_INDEX);
        }
        return number < COUNT - 1
                ? LargeHistories.ALL.get(number - randomOnes)
                : new RandomHistory(draw).longLife(EVENTS_OF_LONG_LIFE);
    }

    /**
     * Plays a history until the model loses track of the member. Only the rules of task number {@code task} count.
     *
     * @throws gossipkit.tests.RuleBroken for the first rule of the task that is broken
     * @throws ProtocolCrash at a TODO of that task, and if the member cannot even be made
     */
    public static void demandRulesOf(int task, List<Move> history) {
        if (!Boolean.getBoolean(SharedRuns.MUTATING)) {
            SharedRuns.judge(task, history, () -> play(task, history));
        } else if (task == CRASHES) {
            // Under mutation testing, the crash check alone plays the history, and fails for any blamed task.
            play(task, history).stream().sorted().forEach(blamed -> play(blamed, history));
        }
    }

    /** R1: as {@link #demandRulesOf}, but it fails only if a call throws. The report then shows the line. */
    public static void demandNoCrash(List<Move> history) {
        demandRulesOf(CRASHES, history);
    }

    /** Fails only for that classic mistake. A history that another check has played costs no calls. */
    public static void demandNo(Symptom symptom, List<Move> history) {
        demandRulesOf(symptom.task(), history);
    }

    /** The history with another random stream for the member. Stream 0 leaves it as it is. */
    @API(status = API.Status.INTERNAL)
    public static List<Move> withStream(List<Move> history, long stream) {
        return stream == 0
                ? history
                : Stream.concat(history.stream(), Stream.of(Setting.Name.RANDOM_STREAM.is(Math.toIntExact(stream))))
                        .toList();
    }

    /** Returns the other tasks that the history blames. */
    private static Set<Integer> play(int task, List<Move> history) {
        HistorySetup setup = new HistorySetup(history);
        SoloMember member = SoloMember.start(setup.config(), setup.randomStream());
        // Without this, code that does nothing would pass: the model stops at its first mistake, which is of task 1.
        member.demandSomeMember();
        return Referee.watchTask(task, referee -> {
            referee.begins(CRASHES);
            new Player(setup, member, referee).play(history);
        });
    }
}
