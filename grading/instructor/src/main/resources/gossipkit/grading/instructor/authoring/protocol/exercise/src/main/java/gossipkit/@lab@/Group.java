package gossipkit.@lab@;

import gossipkit.net.Address;
import java.util.List;

/**
 * Those who watch the river.
 *
 * @param members the address of each, without duplicates
 */
public record Group(List<Address> members) {

    /** Copies the list. */
    public Group {
        members = List.copyOf(members);
    }
}
