package gossipkit.exercise.seal;

import static gossipkit.exercise.seal.support.Fixtures.*;
import static gossipkit.seal.Verdict.*;
import static org.assertj.core.api.Assertions.assertThat;
import gossipkit.net.*;
import gossipkit.seal.*;
import org.junit.jupiter.api.*;
class LimitsTest {
    @Test void bucket() {
        SealConfig config = SealConfig.defaults().withPeerRate(2);
        Seal alice = gate("alice", config), bob = gate("bob", config);
        Address m = new Address("mallory", 1);
        Verdict[] got = new Verdict[3];
        for (int i = 0; i < 3; i++) got[i] = alice.admit(m, bob.seal(Bytes.of()));
        assertThat(got).containsExactly(ACCEPTED, ACCEPTED, TOO_MUCH);
        assertThat(alice.admit(new Address("bob", 1), bob.seal(Bytes.of()))).isEqualTo(ACCEPTED);
        millis += 1000;
        assertThat(alice.admit(m, bob.seal(Bytes.of()))).isEqualTo(ACCEPTED);
    }
}
