package gossipkit.tests.swim.harness;

import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.tests.Holdings;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Formats a SWIM member's view (its membership list) for the table that a report shows under a failure. */
public final class ViewText {

    private ViewText() {}

    static Holdings of(MemberId owner, List<Member> view) {
        return Holdings.of(owner.value(), byId(view, Map.of()));
    }

    public static Holdings of(MemberId owner, List<Member> view, List<Member> expected) {
        return Holdings.of(owner.value(), byId(view, index(expected)), byId(expected, index(view)));
    }

    /** {@code 1500 ms}, as in the diagram. */
    public static String time(Instant instant) {
        return Duration.between(SoloMember.BIRTH, instant).toMillis() + " ms";
    }

    private static Map<MemberId, Member> index(List<Member> view) {
        Map<MemberId, Member> byId = new HashMap<>();
        view.forEach(member -> byId.put(member.id(), member));
        return byId;
    }

    private static Map<String, String> byId(List<Member> view, Map<MemberId, Member> others) {
        Map<String, String> texts = new HashMap<>();
        view.forEach(member -> texts.put(member.id().value(), text(member, others.getOrDefault(member.id(), member))));
        return texts;
    }

    /** Shows the address and the time only if they differ in {@code other}, the entry of the view being compared. */
    private static String text(Member member, Member other) {
        String metadata = member.metadata().isEmpty() ? "" : " " + new TreeMap<>(member.metadata());
        String address = member.address().equals(other.address()) ? "" : " at " + member.address();
        boolean onlyTimeDiffers = member.toUpdate().equals(other.toUpdate())
                && !member.lastUpdate().equals(other.lastUpdate());
        return member.state() + "@" + member.incarnation() + metadata + address
                + (onlyTimeDiffers ? " since " + time(member.lastUpdate()) : "");
    }
}
