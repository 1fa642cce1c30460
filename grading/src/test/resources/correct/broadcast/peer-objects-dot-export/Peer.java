package gossipkit.exercise.broadcast;

import gossipkit.broadcast.MessageId;
import gossipkit.net.Address;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

public class Peer {
    public enum Mode { EAGER, LAZY }

    private final Address address;
    private final Set<MessageId> backlog = new TreeSet<>();
    private Mode mode = Mode.EAGER;

    public Peer(Address address) { this.address = address; }
    public Address getAddress() { return address; }
    public Set<MessageId> getBacklog() { return backlog; }
    public Mode getMode() { return mode; }
    public void setMode(Mode mode) { this.mode = mode; }

    @Override
    public boolean equals(Object o) {
        if (this == o) return true;
        if (o == null || getClass() != o.getClass()) return false;
        return Objects.equals(address, ((Peer) o).address);
    }

    @Override
    public int hashCode() { return Objects.hashCode(address); }
}
