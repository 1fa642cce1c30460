package gossipkit.tests.swim.model;

import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Referee;
import gossipkit.tests.swim.harness.ViewText;
import gossipkit.tests.swim.harness.Wording;
import gossipkit.tests.swim.model.Clause.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A member about which two views differ.
 *
 * @param id which member
 * @param expected what the model holds of it
 * @param found what the member under test holds
 */
record Difference(MemberId id, Optional<Member> expected, Optional<Member> found) {

    /** All differences, by id. */
    static List<Difference> between(ModelledView view, List<Member> foundView) {
        List<Member> all = view.all();
        if (all.size() != foundView.size()) {
            return byId(view, foundView);
        }
        List<Difference> differences = new ArrayList<>();
        for (int place = 0; place < all.size(); place++) {
            Member held = all.get(place);
            Member found = foundView.get(place);
            if (!held.id().equals(found.id())) {
                return byId(view, foundView);
            } else if (!isSame(found, held)) {
                differences.add(new Difference(held.id(), Optional.of(held), Optional.of(found)));
            }
        }
        return differences;
    }

    /** Like {@code equals} for two beliefs about one member, but much faster: it runs for the whole view after each call. */
    static boolean isSame(Member found, Member held) {
        return held != null
                && found.state() == held.state()
                && found.incarnation() == held.incarnation()
                && found.address().equals(held.address())
                && found.lastUpdate().equals(held.lastUpdate())
                && (found.metadata() == held.metadata() || found.metadata().equals(held.metadata()));
    }

    private static List<Difference> byId(ModelledView view, List<Member> foundView) {
        Map<MemberId, Member> found = new TreeMap<>();
        foundView.forEach(member -> found.put(member.id(), member));
        Set<MemberId> ids = new TreeSet<>(found.keySet());
        view.all().forEach(member -> ids.add(member.id()));
        return ids.stream()
                .map(id -> new Difference(id, view.get(id), Optional.ofNullable(found.get(id))))
                .filter(difference -> !difference.expected.equals(difference.found))
                .toList();
    }

    /** Whether both have the same state and incarnation. */
    boolean isInContentOnly() {
        return expected.map(Member::state).equals(found.map(Member::state)) && hasOneIncarnation();
    }

    /** Whether both claim the same, and differ in {@code lastUpdate}. */
    boolean isInTimeOnly() {
        return expected.map(Member::toUpdate).equals(found.map(Member::toUpdate));
    }

    /** Whether the member under test went from one state to another, at the same incarnation. */
    boolean isStep(MemberState from, MemberState to) {
        return isExpected(from) && isFound(to) && hasOneIncarnation();
    }

    boolean isExpected(MemberState state) {
        return expected.filter(member -> member.state() == state).isPresent();
    }

    boolean isFound(MemberState state) {
        return found.filter(member -> member.state() == state).isPresent();
    }

    private boolean hasOneIncarnation() {
        return expected.map(Member::incarnation).equals(found.map(Member::incarnation));
    }

    /** Whether the view has the state and the incarnation of that claim. */
    boolean isFoundAs(MemberUpdate claim) {
        return isFound(claim.state()) && found.orElseThrow().incarnation() == claim.incarnation();
    }

    /** Reports it. The model takes over a wrong {@code lastUpdate}; after anything else, it cannot follow the member. */
    void blame(Reason reason, ModelledView view, Referee referee) {
        if (isInTimeOnly()) {
            report(reason, view, referee);
            view.replace(found.orElseThrow());
        } else {
            reason.clause().stop(referee, demand(reason), text(found));
        }
    }

    /** Reports it, for a caller that takes over what was found. */
    void report(Reason reason, ModelledView view, Referee referee) {
        view.pin(id);
        reason.clause().note(referee, demand(reason), text(found));
    }

    private String demand(Reason reason) {
        return text(expected) + " in allMembers(), since " + reason.why();
    }

    /** Shows the address and the time only if they are what differs. */
    private String text(Optional<Member> side) {
        if (side.isEmpty()) {
            return "no " + id;
        }
        Member member = side.get();
        if (isInTimeOnly()) {
            return id + " with lastUpdate " + ViewText.time(member.lastUpdate());
        }
        boolean moved = isInContentOnly() && !expected.map(Member::address).equals(found.map(Member::address));
        boolean bare = isInContentOnly()
                && member.metadata().isEmpty()
                && !expected.map(Member::metadata).equals(found.map(Member::metadata));
        return Wording.of(member) + (bare ? " without metadata" : "") + (moved ? " at " + member.address() : "");
    }
}
