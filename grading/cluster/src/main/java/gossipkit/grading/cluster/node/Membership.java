package gossipkit.grading.cluster.node;

import com.fasterxml.jackson.annotation.JsonInclude;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import java.util.List;
import java.util.Map;

/**
 * A view, as programs read it.
 *
 * @param self the node whose view it is
 * @param leader the first by name of those that are held ALIVE
 * @param alive how many these are
 * @param members all that are remembered, sorted by name
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Membership(String self, String leader, int alive, List<Entry> members) {

    /**
     * What is believed of one member.
     *
     * @param since when that was last changed, in ISO 8601
     */
    public record Entry(
            String name, MemberState state, long incarnation, String address, Map<String, String> tags, String since) {}

    static Membership of(View view) {
        List<Entry> members = view.members().stream()
                .map(member -> new Entry(
                        member.id().value(),
                        member.state(),
                        member.incarnation(),
                        member.address().toString(),
                        member.metadata(),
                        member.lastUpdate().toString()))
                .toList();
        return new Membership(
                view.self().value(),
                view.leader().map(MemberId::value).orElse(null),
                view.alive().size(),
                members);
    }
}
