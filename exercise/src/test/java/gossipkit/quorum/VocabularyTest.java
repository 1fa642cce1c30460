package gossipkit.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.quorum.QuorumAction.Deliver;
import gossipkit.quorum.QuorumAction.Send;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class VocabularyTest {

    private static final Address ANN = new Address("ann", 1);
    private static final List<Address> FOUR =
            List.of(ANN, new Address("ann", 2), new Address("bob", 1), new Address("cat", 1));
    private static final Authority AUTHORITY = new Authority(Bytes.utf8("secret"));
    private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");
    private static final Certificate GOOD = AUTHORITY.issue("bank", ANN, 7, NOON);
    private static final Slot SLOT = new Slot(ANN, 0);

    @Test
    void aGroupNeedsMoreThanThreeTimesAsManyMembersAsFaults() {
        assertThat(new Group("bank", FOUR, 1, 1, 1).faults()).isEqualTo(1);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Group("bank", FOUR.subList(0, 3), 1, 1, 1))
                .withMessage("faults 1 needs at least 4 members, and there are 3");
    }

    @Test
    void aGroupRefusesSettingsThatMakeNoSense() {
        List<ThrowingCallable> wrong = List.of(
                () -> new Group(" ", FOUR, 1, 1, 1),
                () -> new Group("bank", List.of(), 0, 1, 1),
                () -> new Group("bank", List.of(ANN, ANN), 0, 1, 1),
                () -> new Group("bank", FOUR, -1, 1, 1),
                () -> new Group("bank", FOUR, 1 << 30, 1, 1),
                () -> new Group("bank", FOUR, 1, 0, 1),
                () -> new Group("bank", FOUR, 1, 1, 0));

        wrong.forEach(call -> assertThatIllegalArgumentException().isThrownBy(call));
    }

    @Test
    void aGroupCopiesItsMembers() {
        List<Address> members = new ArrayList<>(FOUR);
        Group group = new Group("bank", members, 1, 1, 1);
        members.clear();

        assertThat(group.members()).isEqualTo(FOUR).isUnmodifiable();
    }

    @Test
    void anAuthorityAcceptsWhatItHasIssuedWhateverTheExpiry() {
        assertThat(List.of(Instant.MIN, NOON, Instant.MAX))
                .allMatch(expires -> AUTHORITY.verify(AUTHORITY.issue("bank", ANN, -1, expires)));
        assertThat(new Authority(Bytes.utf8("guess")).verify(GOOD)).isFalse();
    }

    @Test
    void noFieldOfACertificateCanBeChanged() {
        Bytes signature = GOOD.signature();

        assertThat(List.of(
                        new Certificate("Bank", ANN, 7, NOON, signature),
                        new Certificate("banka", new Address("nn", 1), 7, NOON, signature),
                        new Certificate("bank", FOUR.get(1), 7, NOON, signature),
                        new Certificate("bank", ANN, 7 + (1L << 32), NOON, signature),
                        new Certificate("bank", ANN, 7, NOON.plusSeconds(1), signature),
                        new Certificate("bank", ANN, 7, NOON.plusNanos(1), signature),
                        new Certificate("bank", ANN, 7, NOON, Bytes.of())))
                .noneMatch(AUTHORITY::verify);
        assertThat(AUTHORITY.issue("\ud800", ANN, 7, NOON).signature())
                .isNotEqualTo(AUTHORITY.issue("?", ANN, 7, NOON).signature());
    }

    @Test
    void anAuthorityNeedsAKeyAndNeverPrintsIt() {
        assertThatIllegalArgumentException().isThrownBy(() -> new Authority(Bytes.of()));
        assertThat(AUTHORITY.toString()).doesNotContain(AUTHORITY.key().hex());
    }

    @Test
    void everyValueRefusesNull() {
        QuorumMessage message = new QuorumMessage(Kind.ECHO, SLOT, Bytes.of(), GOOD);
        List<ThrowingCallable> withNull = List.of(
                () -> new Group(null, FOUR, 1, 1, 1),
                () -> new Group("bank", null, 1, 1, 1),
                () -> new Slot(null, 0),
                () -> new Authority(null),
                () -> AUTHORITY.verify(null),
                () -> new Certificate(null, ANN, 7, NOON, Bytes.of()),
                () -> new Certificate("bank", null, 7, NOON, Bytes.of()),
                () -> new Certificate("bank", ANN, 7, null, Bytes.of()),
                () -> new Certificate("bank", ANN, 7, NOON, null),
                () -> new QuorumMessage(null, SLOT, Bytes.of(), GOOD),
                () -> new QuorumMessage(Kind.ECHO, null, Bytes.of(), GOOD),
                () -> new QuorumMessage(Kind.ECHO, SLOT, null, GOOD),
                () -> new QuorumMessage(Kind.ECHO, SLOT, Bytes.of(), null),
                () -> new Send(null, message),
                () -> new Send(ANN, null),
                () -> new Deliver(null, Bytes.of()),
                () -> new Deliver(SLOT, null));

        withNull.forEach(call -> assertThatNullPointerException().isThrownBy(call));
    }
}
