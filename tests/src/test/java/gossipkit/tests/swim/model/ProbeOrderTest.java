package gossipkit.tests.swim.model;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.swim.MemberId;
import gossipkit.tests.Referee;
import org.junit.jupiter.api.Test;

class ProbeOrderTest {

    /** Each step is a Ping to a member, or {@code +} or {@code -} and the member that comes or goes. */
    private static void play(String steps) {
        Referee referee = Referee.ofRules("P1");
        ProbeOrder order = new ProbeOrder();
        for (String step : steps.split(" ")) {
            MemberId id = new MemberId(step.substring(step.length() - 1));
            if (step.length() == 1) {
                order.pinged(id, referee);
            } else {
                order.update(id, step.startsWith("+"));
            }
            referee.endCall();
        }
    }

    @Test
    void aMemberMayEndOnePassAndBeginTheNext() {
        assertThatCode(() -> play("+a +b +c a b c c a b b c a")).doesNotThrowAnyException();
    }

    @Test
    void aNewcomerMaySitOutThePassInWhichItComes() {
        assertThatCode(() -> play("+a +b a b a +c b a b c")).doesNotThrowAnyException();
    }

    @Test
    void aMemberThatComesBackMayBePingedAgainInTheSamePass() {
        assertThatCode(() -> play("+a +b +c a b c a -a +a a b c")).doesNotThrowAnyException();
    }

    @Test
    void nobodyIsLeftOutOfAPass() {
        assertThatThrownBy(() -> play("+a +b +c a b c a b a b a"))
                .hasMessageStartingWith("P1.once-per-pass")
                .hasMessageContaining("[c]");
    }

    @Test
    void aPassThatBreaksAfterAChangeIsToldApart() {
        assertThatThrownBy(() -> play("+a +b +c +d a b -a c d b c b c b"))
                .hasMessageStartingWith("P1.pass-survives-changes");
    }
}
