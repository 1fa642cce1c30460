package gossipkit.grading.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cluster.memberlist.Packet.Alive;
import gossipkit.grading.cluster.memberlist.Packet.Claim;
import gossipkit.grading.cluster.memberlist.Packet.Dead;
import gossipkit.grading.cluster.memberlist.Packet.Entry;
import gossipkit.grading.cluster.memberlist.Packet.Suspect;
import gossipkit.grading.cluster.memberlist.Tags;
import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HearsayTest {

    private static final Address HERE = Address.parse("127.0.0.1:7950");
    private static final Address THERE = Address.parse("127.0.0.1:7910");
    private static final Bytes VERSIONS = new Bytes("010502020505");

    private final Hearsay hearsay = new Hearsay("me", HERE, () -> VERSIONS);

    private static Alive alive(long incarnation) {
        return new Alive("b", incarnation, THERE, Tags.bytes(Map.of("role", "db")), VERSIONS);
    }

    private static MemberUpdate update(MemberState state, long incarnation) {
        return new MemberUpdate(new MemberId("b"), state, incarnation, THERE, Map.of("role", "db"));
    }

    @Test
    void incarnationsBeginAtZeroHereAndAtOneThere() {
        assertThat(hearsay.heard(alive(1))).contains(update(MemberState.ALIVE, 0));
        assertThat(hearsay.heard(alive(0))).isEmpty();
        assertThat(hearsay.told(new MemberUpdate(new MemberId("me"), MemberState.ALIVE, 0, HERE, Map.of())))
                .contains(new Alive("me", 1, HERE, Tags.bytes(Map.of()), VERSIONS));
    }

    @Test
    void anIncarnationThatCouldHardlyBeRefutedIsIgnored() {
        assertThat(hearsay.heard(alive((1L << 31) + 1))).isEmpty();
    }

    @Test
    void anAccusationGetsAddressAndTagsFromWhatWasHeardBefore() {
        assertThat(hearsay.heard(new Suspect("b", 1, "c"))).isEmpty();
        hearsay.heard(alive(1));
        assertThat(hearsay.heard(new Suspect("b", 1, "c"))).contains(update(MemberState.SUSPECT, 0));
        assertThat(hearsay.heard(new Dead("b", 1, "c"))).contains(update(MemberState.DEAD, 0));
        assertThat(hearsay.heard(new Dead("b", 1, "b"))).contains(update(MemberState.LEFT, 0));
    }

    @Test
    void claimsAboutOthersArePassedOnAsTheyCame() {
        hearsay.heard(alive(3));
        assertThat(hearsay.told(update(MemberState.ALIVE, 2))).contains(alive(3));
        hearsay.heard(new Suspect("b", 3, "c"));
        hearsay.heard(new Suspect("b", 3, "d"));
        assertThat(hearsay.told(update(MemberState.SUSPECT, 2))).contains(new Suspect("b", 3, "c"));
        hearsay.heard(new Dead("b", 3, "e"));
        assertThat(hearsay.told(update(MemberState.DEAD, 2))).contains(new Dead("b", 3, "e"));
        hearsay.heard(new Dead("b", 3, "b"));
        assertThat(hearsay.told(update(MemberState.LEFT, 2))).contains(new Dead("b", 3, "b"));
    }

    @Test
    void whoeverDeclaresAMemberDeadOnlySuspectsIt() {
        hearsay.heard(alive(3));
        assertThat(hearsay.told(update(MemberState.DEAD, 2))).contains(new Suspect("b", 3, "me"));
    }

    @Test
    void nobodyIsSaidToLiveOrToHaveLeftWhoDidNotSaySo() {
        hearsay.heard(alive(3));
        assertThat(hearsay.told(update(MemberState.LEFT, 2))).isEmpty();
        hearsay.heard(new Suspect("b", 4, "c"));
        assertThat(hearsay.told(update(MemberState.ALIVE, 3))).isEmpty();
    }

    @Test
    void incarnationsOfOthersAreNeverMadeUp() {
        hearsay.heard(alive(3));
        for (MemberState state : MemberState.values()) {
            assertThat(hearsay.told(update(state, 3))).as("%s", state).isEmpty();
            assertThat(hearsay.told(update(state, 1))).as("%s", state).isEmpty();
        }
    }

    /** As memberlist does it: there, whoever hears of a death in an exchange only becomes suspicious. */
    @Test
    void aDeathFromAnExchangeIsBelievedButPassedOnAsASuspicion() {
        assertThat(hearsay.heard(new Entry(alive(3), MemberState.DEAD))).contains(update(MemberState.DEAD, 2));
        assertThat(hearsay.told(update(MemberState.DEAD, 2))).contains(new Suspect("b", 3, "me"));
        assertThat(hearsay.told(update(MemberState.ALIVE, 2))).isEmpty();
    }

    @Test
    void nobodyAccusesItself() {
        MemberUpdate own = new MemberUpdate(new MemberId("me"), MemberState.DEAD, 0, HERE, Map.of());
        assertThat(hearsay.told(own)).isEmpty();
    }

    @Test
    void forgetsThoseThatTheProtocolHasForgotten() {
        hearsay.heard(alive(3));
        assertThat(hearsay.nameAt(THERE)).contains("b");
        hearsay.keepOnly(java.util.Set.of("me"));
        assertThat(hearsay.nameAt(THERE)).isEmpty();
        assertThat(hearsay.told(update(MemberState.ALIVE, 2)).map(Claim::node)).isEmpty();
    }
}
