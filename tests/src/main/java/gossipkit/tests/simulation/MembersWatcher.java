package gossipkit.tests.simulation;

import java.util.OptionalLong;

/** A watcher that keeps the look of each member in {@link Members}, and counts the members by it. */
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
