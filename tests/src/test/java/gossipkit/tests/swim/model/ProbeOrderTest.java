package gossipkit.tests.swim.model;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.swim.MemberId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProbeOrderTest {

    /** Each step is a Ping to a member, or {@code +} or {@code -} and the member that comes or goes. */
    private static List<Finding> findingsOf(String steps) {
        List<Finding> found = new ArrayList<>();
        Findings findings = new Findings(found::add);
        ProbeOrder order = new ProbeOrder();
        for (String step : steps.split(" ")) {
            MemberId id = new MemberId(step.substring(step.length() - 1));
            if (step.length() == 1) {
                order.pinged(id, findings);
            } else {
                order.update(id, step.startsWith("+"));
            }
            findings.flush();
        }
        return found;
    }

    @Test
    void aMemberMayEndOnePassAndBeginTheNext() {
        assertThat(findingsOf("+a +b +c a b c c a b b c a")).isEmpty();
    }

    @Test
    void aNewcomerMaySitOutThePassInWhichItComes() {
        assertThat(findingsOf("+a +b a b a +c b a b c")).isEmpty();
    }

    @Test
    void aMemberThatComesBackMayBePingedAgainInTheSamePass() {
        assertThat(findingsOf("+a +b +c a b c a -a +a a b c")).isEmpty();
    }

    @Test
    void nobodyIsLeftOutOfAPass() {
        assertThat(findingsOf("+a +b +c a b c a b a b a"))
                .first()
                .satisfies(finding -> assertThat(finding.expected()).endsWith("[c]"));
    }
}
