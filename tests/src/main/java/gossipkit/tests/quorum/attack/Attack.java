package gossipkit.tests.quorum.attack;

import java.util.function.Consumer;

/**
 * A scripted run of a "quorum" group with at most f faulty members, so Bracha's proof holds for any message order.
 *
 * @param faults f, the number of faulty members that a group of n = {@code size} members tolerates
 * @param liars how many members are faulty; they have the highest numbers
 * @param strangers how many non-members have a valid certificate
 * @param event what happens, as the end of a sentence that begins with "when"
 */
public record Attack(int size, int faults, int liars, int strangers, String event, Consumer<AttackedGroup> script) {

    static Attack of(int size, int faults, String event, Consumer<AttackedGroup> script) {
        return new Attack(size, faults, faults, 0, event, script);
    }

    /** {@code when a member is silent (n = 4, f = 1)}. */
    public String text() {
        return "when " + event + " (n = " + size + ", f = " + faults + ")";
    }

    public Outcome play() {
        AttackedGroup group = new AttackedGroup(this);
        script.accept(group);
        return group.outcome();
    }
}
