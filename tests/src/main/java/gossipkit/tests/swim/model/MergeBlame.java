package gossipkit.tests.swim.model;

import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the rule that is broken when the view is wrong after a message. */
final class MergeBlame {

    private MergeBlame() {}

    /**
     * @param before what was held of that member before the message
     * @param claims what the message claims about it
     */
    static Clause ofOther(Difference difference, Optional<Member> before, List<MemberUpdate> claims) {
        boolean clearedWithoutClaim = difference.isStep(MemberState.SUSPECT, MemberState.ALIVE)
                && claims.stream().noneMatch(claim -> claim.state() == MemberState.ALIVE)
                && !difference.found().equals(before);
        if (claims.isEmpty() || clearedWithoutClaim) {
            return withoutClaim(difference);
        } else if (isBeyondLimit(difference)) {
            return Clause.M5;
        } else if (difference.isInContentOnly()) {
            return difference.expected().equals(before) ? Clause.M3 : Clause.M2;
        } else if (before.isEmpty() && difference.found().isEmpty() && !isActive(difference.expected())) {
            return Clause.M4;
        }
        boolean staysGone =
                before.isPresent() && !isActive(before) && difference.found().equals(before);
        return staysGone && isActive(difference.expected()) ? Clause.L3 : Clause.M1;
    }

    private static Clause withoutClaim(Difference difference) {
        if (difference.isStep(MemberState.SUSPECT, MemberState.ALIVE)) {
            return Clause.T6;
        } else if (difference.isStep(MemberState.ALIVE, MemberState.SUSPECT)) {
            return Clause.P5;
        } else if (difference.isStep(MemberState.SUSPECT, MemberState.DEAD)) {
            return Clause.T3;
        } else if (difference.found().isEmpty()) {
            return Clause.M6;
        }
        return difference.isInContentOnly() ? Clause.M2 : Clause.M1;
    }

    /**
     * @param before what the member held of itself before the message
     * @param claims what the message claims about it
     */
    static Clause ofSelf(Difference difference, Member before, List<MemberUpdate> claims) {
        if (before.state() == MemberState.LEFT) {
            return Clause.L2;
        } else if (!difference.isFound(MemberState.ALIVE)) {
            return Clause.S6;
        } else if (difference.isInTimeOnly()) {
            return Clause.M2;
        } else if (isBeyondLimit(difference)) {
            return Clause.M5;
        }
        boolean decreased = difference.found().orElseThrow().incarnation() < before.incarnation();
        return decreased ? Clause.S5 : ofAnswer(claims, before).orElse(Clause.S5);
    }

    /** The rule that says whether and how to answer what a message claims about the member itself, if it does. */
    static Optional<Clause> ofAnswer(List<MemberUpdate> claims, Member self) {
        return claims.stream()
                .filter(claim -> claim.id().equals(self.id()) && claim.incarnation() <= Beliefs.INCARNATION_MAX)
                .max(Comparator.comparing(MemberUpdate::incarnation))
                .map(highest -> answering(highest, self));
    }

    private static Clause answering(MemberUpdate claim, Member self) {
        if (claim.incarnation() < self.incarnation()) {
            return Clause.S3;
        }
        return claim.state() == MemberState.ALIVE ? Clause.S4 : Clause.S1;
    }

    private static boolean isBeyondLimit(Difference difference) {
        return difference
                .found()
                .filter(member -> member.incarnation() > Beliefs.INCARNATION_MAX)
                .isPresent();
    }

    private static boolean isActive(Optional<Member> member) {
        return member.filter(View::isActive).isPresent();
    }
}
