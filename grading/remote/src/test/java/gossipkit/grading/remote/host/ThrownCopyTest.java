package gossipkit.grading.remote.host;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.swim.GossipConfig;
import org.junit.jupiter.api.Test;

class ThrownCopyTest {

    private static Throwable copyOf(Throwable thrown) throws Throwable {
        return ThrownCopy.read(ThrownCopy.write(thrown, GossipConfig.class), GossipConfig.class);
    }

    @Test
    void anExceptionKeepsItsCause() throws Throwable {
        assertThat(copyOf(new IllegalStateException("outer", new IllegalArgumentException("inner"))))
                .hasMessage("outer")
                .hasRootCauseMessage("inner");
    }

    @Test
    void causesThatGoInACircleAreLeftOut() throws Throwable {
        IllegalStateException first = new IllegalStateException("first");
        first.initCause(new IllegalArgumentException("second", first));

        assertThat(copyOf(first))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("first")
                .hasNoCause();
    }
}
