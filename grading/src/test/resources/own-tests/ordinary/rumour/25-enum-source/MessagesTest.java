package gossipkit.exercise.rumour;

import static org.junit.jupiter.api.Assertions.*;
import static org.junit.jupiter.api.Assumptions.*;
import gossipkit.net.Address;
import gossipkit.rumour.*;
import java.time.*;
import java.util.*;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.*;
class MessagesTest {
    enum Kind {
        PUSH(new RumourMessage.Push(List.of())), KNOWN(new RumourMessage.Known(Set.of("ghost"))), PULL(new RumourMessage.Pull(Set.of()));
        final RumourMessage message;
        Kind(RumourMessage message) { this.message = message; }
    }
    Rumours ann = new RumourProtocol(RumourSettings.defaults(), new Random(1), InstantSource.fixed(Instant.EPOCH));
    @ParameterizedTest @EnumSource(Kind.class) void emptyMemberIsSilent(Kind kind) { assertTrue(assertDoesNotThrow(() -> ann.handleMessage(new Address("b", 1), kind.message)).isEmpty()); }
    @ParameterizedTest @NullAndEmptySource @ValueSource(strings = {" ", "é"}) void oddIds(String id) {
        assumeTrue(id != null);
        ann.publish(new Rumour(id, Instant.MAX, ""));
        assertEquals(Set.of(id), ann.hot());
    }
}
