package gossipkit.tests.simulation;

import java.util.OptionalLong;

/**
 * Base class for a lab's {@link Watcher} in {@code kit simulate}. It keeps each member's displayed state in
 * {@link Members}, which also counts the members that are up or informed.
 */
public abstract class MembersWatcher<P> implements Watcher<P> {

    protected final Members members;

    /** When the latest news began to spread. */
    protected OptionalLong newsMillis = OptionalLong.empty();

    protected MembersWatcher(Members members) {
        this.members = members;
    }

    @Override
    public void passTo(long atMillis) {
        members.passTo(atMillis);
    }

    @Override
    public OptionalLong newsMillis() {
        return newsMillis;
    }

    @Override
    public int up() {
        return members.up();
    }

    @Override
    public int informed() {
        return members.informed();
    }
}
