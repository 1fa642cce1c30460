package gossipkit.tests.quorum.attack;

import java.util.function.Consumer;

/**
 * One run with at most f faulty members. So Bracha's proof holds for it, in whichever order the messages arrive.
 *
 * @param size n
 * @param faults f
 * @param liars how many of the members are faulty: the last ones
 * @param strangers how many others have a good certificate
 * @param event what happens, as the end of a sentence that begins with "when"
 */
public record Attack(int size, int faults, int liars, int strangers, String event, Consumer<AttackedGroup> script) {

    /** An attack with f liars, and no strangers. */
    static Attack of(int size, int faults, String event, Consumer<AttackedGroup> script) {
        return new Attack(size, faults, faults, 0, event, script);
    }

    /** {@code when a member is silent (n = 4, f = 1)}. */
    public String text() {
        return "when " + event + " (n = " + size + ", f = " + faults + ")";
    }

    /** Plays it on new members. */
    public Outcome play() {
        AttackedGroup group = new AttackedGroup(this);
        script.accept(group);
        return group.outcome();
    }
}
