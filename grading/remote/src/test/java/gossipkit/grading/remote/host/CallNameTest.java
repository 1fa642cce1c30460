package gossipkit.grading.remote.host;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.rumour.RumourSettings;
import gossipkit.swim.MemberId;
import org.junit.jupiter.api.Test;

class CallNameTest {

    @Test
    void anObjectIsCalledByItsNameAndNotByItsSettings() {
        assertThat(CallName.nameOf(new MemberId("node1"), 7)).isEqualTo("node1");
        assertThat(CallName.nameOf(RumourSettings.defaults(), 7)).isEqualTo("the member");
        assertThat(CallName.nameOf()).isEqualTo("the member");
    }
}
