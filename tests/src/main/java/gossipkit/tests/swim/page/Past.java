package gossipkit.tests.swim.page;

import static gossipkit.tests.swim.page.Steps.MOMENT;

import gossipkit.swim.GossipConfig;
import gossipkit.tests.swim.Active;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Tasks;
import java.util.List;
import java.util.stream.Stream;

/** What node1 has believed of a member until the property begins. Each past ends at incarnation 1 or below. */
enum Past {
    ALIVE(1, "an ALIVE member"),
    UNKNOWN(1, "an unknown member"),
    SUSPECT(1, "a member that was SUSPECT"),
    DEAD(1, "a member that was DEAD"),
    LEFT(1, "a member that had LEFT"),
    DEAD_STRANGER(1, "a member that was DEAD when node1 first heard of it"),
    REFUTED(1, "a member that has refuted a suspicion"),
    BACK(1, "a member that has come back after its death"),
    SUSPECTED_HERE(Tasks.SUSPICION, "a member that node1 itself had made SUSPECT"),
    DEAD_HERE(Tasks.DEATH, "a member that node1 itself had made DEAD"),
    FORGOTTEN(Tasks.DEATH, "a member that was DEAD for longer than deadRetention");

    /** A claim at this incarnation wins after each past. */
    static final int NEWER = 2;

    private final int firstTask;
    final String words;

    Past(int firstTask, String words) {
        this.firstTask = firstTask;
        this.words = words;
    }

    /** Those that need no later task. */
    static List<Past> upTo(int task) {
        return Stream.of(values()).filter(past -> past.firstTask <= task).toList();
    }

    /** Gives this past to a member that node1 does not know yet. From task 7 on, a suspicion must end soon. */
    void giveTo(Peer member, Scene scene) {
        if (this != UNKNOWN && this != DEAD_STRANGER) {
            scene.setUp(member.alive(this == ALIVE || this == SUSPECTED_HERE ? 1 : 0));
        }
        GossipConfig config = scene.member.config();
        switch (this) {
            case ALIVE, UNKNOWN -> {}
            case SUSPECT -> scene.setUp(member.suspect(1));
            case DEAD, DEAD_STRANGER -> scene.setUp(member.dead(1));
            case LEFT -> scene.setUp(member.left(1));
            case REFUTED, BACK -> {
                scene.setUp(this == BACK ? member.dead(0) : member.suspect(0));
                scene.setUp(member.alive(1));
            }
            case SUSPECTED_HERE -> {
                Steps.ticksUntilPinged(scene, member);
                scene.answeredTick();
            }
            case DEAD_HERE -> {
                scene.setUp(member.suspect(1));
                scene.pass(Active.suspicionTime(config, scene.members).plus(MOMENT));
                scene.answeredTick();
            }
            case FORGOTTEN -> {
                scene.setUp(member.dead(1));
                scene.pass(config.deadRetention().plus(MOMENT));
                scene.answeredTick();
            }
        }
    }
}
