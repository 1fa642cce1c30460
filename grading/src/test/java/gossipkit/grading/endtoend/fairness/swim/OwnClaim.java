package gossipkit.grading.endtoend.fairness.swim;

import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Changes what a member says about itself (S1 to S6, K1, L1, L2). */
final class OwnClaim {

    private final View view;
    private final NewsQueue news;

    OwnClaim(View view, NewsQueue news) {
        this.view = view;
        this.news = news;
    }

    /** Raises the incarnation above all wrong claims about this member, and returns whether there was one. */
    boolean overrule(List<MemberUpdate> claims) {
        OptionalLong highest = claims.stream()
                .filter(this::needsRefuting)
                .mapToLong(MemberUpdate::incarnation)
                .max();
        Member self = view.self();
        highest.ifPresent(incarnation -> replace(self.state(), incarnation + 1, self.metadata()));
        return highest.isPresent();
    }

    void putMetadata(String key, String value) {
        Map<String, String> metadata = new TreeMap<>(view.self().metadata());
        metadata.put(key, value);
        replace(MemberState.ALIVE, view.self().incarnation() + 1, metadata);
    }

    void leave() {
        replace(MemberState.LEFT, view.self().incarnation() + 1, view.self().metadata());
        news.clusterShrank();
    }

    private boolean needsRefuting(MemberUpdate claim) {
        if (!claim.id().equals(view.selfId())) {
            return false;
        }
        MemberUpdate own = view.self().toUpdate();
        return view.hasLeft() ? claim.supersedes(own) : claim.incarnation() >= own.incarnation() && !claim.equals(own);
    }

    private void replace(MemberState state, long incarnation, Map<String, String> metadata) {
        MemberUpdate claim =
                new MemberUpdate(view.selfId(), state, incarnation, view.self().address(), metadata);
        view.put(claim);
        news.add(claim);
    }
}
