package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import java.time.Instant;

record Belief(MemberUpdate claim, Instant since, boolean mayBePassedOn) {

    MemberId id() {
        return claim.id();
    }

    Address address() {
        return claim.address();
    }

    MemberState state() {
        return claim.state();
    }

    boolean isActive() {
        return isActive(claim.state());
    }

    static boolean isActive(MemberState state) {
        return state == MemberState.ALIVE || state == MemberState.SUSPECT;
    }

    boolean isAt(long incarnation) {
        return claim.incarnation() == incarnation;
    }

    MemberUpdate as(MemberState state) {
        return new MemberUpdate(claim.id(), state, claim.incarnation(), claim.address(), claim.metadata());
    }

    Member toMember() {
        return new Member(claim.id(), claim.state(), claim.incarnation(), claim.address(), claim.metadata(), since);
    }
}
