package gossipkit.tests.swim.model;

import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.swim.Active;
import gossipkit.tests.swim.model.Clause.Reason;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Part of the SWIM model: chooses the clause to blame when the member's view is wrong after a message. */
final class MergeBlame {

    private static final Reason BEYOND_LIMIT =
            Clause.M5.since("the incarnation of the claim is above Long.MAX_VALUE / 2");
    private static final Reason AT_LIMIT =
            Clause.M5.since("the incarnation of the claim is exactly Long.MAX_VALUE / 2, and not above it");

    private MergeBlame() {}

    /** For a wrong entry about another member, given the entry before the message and the claims about it. */
    static Reason ofOther(Difference difference, Optional<Member> before, List<MemberUpdate> claims) {
        boolean clearedWithoutClaim = difference.isStep(MemberState.SUSPECT, MemberState.ALIVE)
                && claims.stream().noneMatch(claim -> claim.state() == MemberState.ALIVE)
                && !difference.found().equals(before);
        if (clearedWithoutClaim) {
            return Clause.T6_ACK_DOES_NOT_CLEAR.since("the message has no claim that " + difference.id() + " is ALIVE");
        } else if (claims.isEmpty()) {
            return withoutClaim(difference).since("the message has no claim about " + difference.id());
        } else if (isBeyondLimit(difference)) {
            return BEYOND_LIMIT;
        } else if (reachesLimit(difference) && difference.found().equals(before)) {
            return AT_LIMIT;
        } else if (difference.isInContentOnly()) {
            return ofContent(difference, before);
        } else if (difference.expected().isEmpty()) {
            return BEYOND_LIMIT;
        }
        return before.isEmpty() && difference.found().isEmpty()
                ? ofUnknownMember(difference)
                : ofWrongWinner(difference, before, claims);
    }

    private static Clause withoutClaim(Difference difference) {
        if (difference.isStep(MemberState.ALIVE, MemberState.SUSPECT)) {
            return Clause.P5_ONLY_AFTER_FAILED_PROBE;
        } else if (difference.isStep(MemberState.SUSPECT, MemberState.DEAD)) {
            return Clause.T3_NOT_TOO_EARLY;
        } else if (difference.found().isEmpty()) {
            return isActive(difference.expected()) ? Clause.M6_ONLY_DEAD_OR_LEFT : Clause.M6_NOT_TOO_EARLY;
        } else if (difference.isInContentOnly()) {
            return difference.isInTimeOnly() ? Clause.M2_LAST_UPDATE : Clause.M2_CONTENT_STAYS;
        }
        return Clause.M1_STORED_AS_CLAIMED;
    }

    private static Reason ofContent(Difference difference, Optional<Member> before) {
        if (difference.expected().equals(before)) {
            return Clause.M3_LOSER_CHANGES_NOTHING.since("no claim of the message wins over it");
        }
        return difference.isInTimeOnly()
                ? Clause.M2_LAST_UPDATE.since("a claim about it has won now")
                : Clause.M2_ADDRESS_AND_METADATA.since("the winning claim says so");
    }

    private static Reason ofUnknownMember(Difference difference) {
        Clause clause = isActive(difference.expected())
                ? Clause.M1_NEW_MEMBER_IS_STORED
                : Clause.M4_DEAD_STRANGER_IS_REMEMBERED;
        return clause.since("every claim about an unknown member wins");
    }

    private static Reason ofWrongWinner(Difference difference, Optional<Member> before, List<MemberUpdate> claims) {
        MemberUpdate winner = difference.expected().orElseThrow().toUpdate();
        Optional<MemberUpdate> kept = before.map(Member::toUpdate).filter(difference::isFoundAs);
        if (kept.isPresent()) {
            boolean comesBack = !isActive(before) && Active.is(winner.state());
            return (comesBack ? Clause.L3_HIGHER_INCARNATION_WINS : Clause.M1_GREATER_CLAIM_WINS)
                    .since("this claim wins over " + brief(kept.get()));
        }
        Optional<MemberUpdate> stored =
                claims.stream().filter(difference::isFoundAs).findFirst();
        if (stored.isEmpty()) {
            return Clause.M1_STORED_AS_CLAIMED.since("that is the greatest claim about " + difference.id());
        }
        // Within one message, a later winner may have been missed, or a later loser stored.
        return claims.indexOf(winner) > claims.indexOf(stored.get())
                        && !difference.expected().equals(before)
                ? Clause.M1_GREATER_CLAIM_WINS.since("this claim wins over " + brief(stored.get()))
                : Clause.M1_OTHER_CLAIM_LOSES.since("the claim " + brief(stored.get()) + " does not win over it");
    }

    /** For the member's wrong entry about itself, given the entry before the message and the claims about it. */
    static Reason ofSelf(Difference difference, Member before, List<MemberUpdate> claims) {
        if (before.state() == MemberState.LEFT) {
            boolean refuting = !difference.expected().equals(Optional.of(before));
            return Clause.L2_REFUTES_WITH_LEFT.since(
                    refuting
                            ? "it has left, and a claim about it wins over " + brief(before.toUpdate())
                            : "it has left, and no claim of the message wins over that");
        } else if (!difference.isFound(MemberState.ALIVE)) {
            return Clause.S6.since("it is the member itself, and has not left");
        } else if (difference.isInTimeOnly()) {
            return Clause.M2_LAST_UPDATE.since("its own claim last changed then");
        } else if (reachesLimit(difference) && difference.isFoundAs(before.toUpdate())) {
            return AT_LIMIT;
        } else if (isBeyondLimit(difference)) {
            return BEYOND_LIMIT;
        } else if (difference.found().orElseThrow().incarnation() < before.incarnation()) {
            return Clause.S5_NEVER_DECREASES.since("it had the incarnation " + before.incarnation() + " before");
        }
        return ofIgnored(claims, before)
                .or(() -> decisiveClaim(claims, before).map(claim -> ofRefuted(difference, before, claim)))
                .orElse(
                        claims.isEmpty()
                                ? Clause.S5_NO_OTHER_CHANGE.since("the message has no claim about it")
                                : BEYOND_LIMIT);
    }

    private static Reason ofRefuted(Difference difference, Member before, MemberUpdate claim) {
        String why = "it has to refute the claim " + brief(claim);
        if (claim.state() == MemberState.ALIVE) {
            boolean higher = claim.incarnation() > before.incarnation();
            return Clause.S4_EARLIER_LIFE_IS_REFUTED.since(why + ", which has "
                    + (higher
                            ? "a higher incarnation"
                            : claim.address().equals(before.address()) ? "other metadata" : "another address")
                    + " than its own");
        } else if (difference.isInContentOnly()) {
            return Clause.S1_KEEPS_OWN_CONTENT.since("a refutation changes only the incarnation");
        }
        return difference.isFoundAs(before.toUpdate())
                ? Clause.S1_IS_REFUTED.since(why)
                : Clause.S1_ONE_ABOVE_THE_CLAIM.since(why + " with the next incarnation");
    }

    /** The clause that makes the member ignore the message's claims about the member; empty if none applies. */
    static Optional<Reason> ofIgnored(List<MemberUpdate> claims, Member self) {
        return decisiveClaim(claims, self)
                .filter(claim -> claim.incarnation() < self.incarnation() || claim.equals(self.toUpdate()))
                .map(claim -> claim.equals(self.toUpdate())
                        ? Clause.S4_SAME_CLAIM_IS_IGNORED.since("the claim about it equals its own")
                        : Clause.S3.since("the claim " + brief(claim) + " about it is below its incarnation "
                                + self.incarnation()));
    }

    /** The greatest claim about the member within the limit of M5. In a tie, one that differs from its own wins. */
    private static Optional<MemberUpdate> decisiveClaim(List<MemberUpdate> claims, Member self) {
        return claims.stream()
                .filter(claim -> claim.id().equals(self.id()) && claim.incarnation() <= ClaimMerger.INCARNATION_MAX)
                .max(Comparator.comparing(MemberUpdate::incarnation)
                        .thenComparing(MemberUpdate::state)
                        .thenComparing(claim -> !claim.equals(self.toUpdate())));
    }

    private static String brief(MemberUpdate claim) {
        return claim.state() + "@" + claim.incarnation();
    }

    /** Whether the member had to merge or refute a claim at the highest incarnation that M5 lets through. */
    private static boolean reachesLimit(Difference difference) {
        return difference
                .expected()
                .filter(member -> member.incarnation() >= ClaimMerger.INCARNATION_MAX)
                .isPresent();
    }

    private static boolean isBeyondLimit(Difference difference) {
        return !reachesLimit(difference)
                && difference
                        .found()
                        .filter(member -> member.incarnation() > ClaimMerger.INCARNATION_MAX)
                        .isPresent();
    }

    private static boolean isActive(Optional<Member> member) {
        return member.filter(ModelledView::isActive).isPresent();
    }
}
