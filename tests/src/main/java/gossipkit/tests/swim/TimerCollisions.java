package gossipkit.tests.swim;

import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipAction.ScheduleTimer;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.history.Scene;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks SWIM rule T3: looks for two suspicions whose timers have the same name, as with a counter that wraps around or
 * a short hash. Equal names are allowed, since a member may tell its timers apart by the clock. So a collision only
 * triggers the costly part: the timers are fired, and the model judges who dies when.
 */
final class TimerCollisions {

    private static final List<Peer> SUSPECTS = Peer.numbers(2, 25);

    private static final Duration TIME_TO_REFUTE = Active.suspicionTime(GossipConfig.defaults(), SUSPECTS.size());

    /** Makes 3,600 suspicions: enough for a collision among a million random names. */
    private static final int ROUNDS = 150;

    /** Random ints collide in about one run of 300. That is bad luck, so names must collide with each random stream. */
    private static final int STREAMS = 4;

    private TimerCollisions() {}

    /** Fails if a timer ends the wrong suspicion, or none, because another timer has its name. */
    static void demandHarmless(int task) {
        for (int stream = 1; stream <= STREAMS; stream++) {
            Scene scene = new Scene(SoloMember.start(GossipConfig.defaults(), stream), task, "T3");
            if (!playUntilCollision(scene)) {
                return;
            }
            if (stream == STREAMS) {
                scene.pass(TIME_TO_REFUTE);
            }
        }
    }

    /** Suspects all others anew in each millisecond. Returns whether a timer got the name of one that is running. */
    private static boolean playUntilCollision(Scene scene) {
        scene.learns(SUSPECTS);
        Set<String> names = new HashSet<>();
        for (int incarnation = 0; incarnation < ROUNDS; incarnation++) {
            for (GossipAction action : suspectAll(scene, incarnation)) {
                if (action instanceof ScheduleTimer timer
                        && timer.delay().equals(TIME_TO_REFUTE)
                        && !names.add(timer.name())) {
                    return true;
                }
            }
            scene.pass(Duration.ofMillis(1));
        }
        return false;
    }

    private static List<GossipAction> suspectAll(Scene scene, long incarnation) {
        MemberUpdate[] claims = Peer.claims(SUSPECTS, MemberState.SUSPECT, incarnation);
        return scene.receive(SUSPECTS.get(0), Peer.sync(claims)).all();
    }
}
