package gossipkit.tests.swim.harness;

import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.tests.Measurement;
import gossipkit.tests.swim.Active;
import java.util.ArrayList;
import java.util.List;

/**
 * Whether one member of a cluster counts another as running.
 *
 * @param isActive whether the viewer holds it ALIVE or SUSPECT
 */
public record Opinion(int viewer, int about, boolean isActive) {

    /** What each member holds of each other one now. */
    public static List<Opinion> all(Cluster cluster) {
        List<Opinion> opinions = new ArrayList<>();
        for (int viewer = 1; viewer <= cluster.size(); viewer++) {
            List<MemberId> active = cluster.members(viewer).stream()
                    .filter(member -> Active.is(member.state()))
                    .map(Member::id)
                    .toList();
            for (int about = 1; about <= cluster.size(); about++) {
                if (about != viewer) {
                    opinions.add(new Opinion(
                            viewer, about, active.contains(Peer.number(about).id())));
                }
            }
        }
        return opinions;
    }

    /** What the others hold of that member now. */
    public static List<Opinion> allOf(Cluster cluster, int about) {
        return all(cluster).stream().filter(opinion -> opinion.about == about).toList();
    }

    /** Counts those opinions. A replay draws the member that the first one is about. */
    public static Measurement count(String what, List<Opinion> wrong) {
        Measurement count = Measurement.of(what, wrong.size());
        return wrong.isEmpty()
                ? count
                : count.about(Peer.number(wrong.get(0).about).toString());
    }

    /** Whether these earlier opinions have the same viewer hold the same member ALIVE or SUSPECT. */
    public boolean wasActiveIn(List<Opinion> earlier) {
        return earlier.contains(new Opinion(viewer, about, true));
    }
}
