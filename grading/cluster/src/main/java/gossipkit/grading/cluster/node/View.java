package gossipkit.grading.cluster.node;

import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import java.util.List;
import java.util.Optional;

/**
 * What a node believes at one moment.
 *
 * @param self its name
 * @param members all that it remembers, itself too, sorted by id
 */
public record View(MemberId self, List<Member> members) {

    /** Copies the list. */
    public View {
        members = List.copyOf(members);
    }

    /** What is believed of that member; empty if it is not remembered. */
    public Optional<Member> member(MemberId id) {
        return members.stream().filter(member -> member.id().equals(id)).findFirst();
    }

    /** All that are held ALIVE. */
    public List<Member> alive() {
        return members.stream()
                .filter(member -> member.state() == MemberState.ALIVE)
                .toList();
    }

    /**
     * The first by name of all that are held ALIVE. While views differ, and as long as a network is split, several
     * members can be somebody's leader.
     */
    public Optional<MemberId> leader() {
        return alive().stream().map(Member::id).min(MemberId::compareTo);
    }

    /** The same without this one. */
    public List<Member> others() {
        return alive().stream().filter(member -> !member.id().equals(self)).toList();
    }
}
