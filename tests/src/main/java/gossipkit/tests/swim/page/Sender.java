package gossipkit.tests.swim.page;

import static org.apiguardian.api.API.Status.INTERNAL;

import gossipkit.tests.swim.harness.Peer;
import org.apiguardian.api.API;

/** What node1 believes of a message's sender, for properties that hold for each. */
@API(status = INTERNAL)
public enum Sender {
    ALIVE,
    SUSPECT,
    DEAD,
    UNKNOWN,
    AT_A_NEW_ADDRESS,
    LEFT;

    /** Makes node1 believe that of a member, who is neither node3 nor node4. */
    Peer in(Scene scene) {
        switch (this) {
            case SUSPECT -> scene.setUp(scene.node2.suspect(0));
            case DEAD -> scene.setUp(scene.node2.dead(0));
            case LEFT -> scene.setUp(scene.node2.left(0));
            case ALIVE, UNKNOWN, AT_A_NEW_ADDRESS -> {}
        }
        return switch (this) {
            case UNKNOWN -> scene.peer(40);
            case AT_A_NEW_ADDRESS -> scene.node2.moved();
            default -> scene.node2;
        };
    }
}
