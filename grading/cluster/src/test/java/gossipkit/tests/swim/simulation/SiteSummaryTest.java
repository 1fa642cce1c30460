package gossipkit.tests.swim.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.sim.Sites.Site;
import gossipkit.swim.MemberState;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SiteSummaryTest {

    private static final Site SITE = new Site("north", 4, 9);

    @Test
    void neighboursInTheSameStateShareARangeAndUnknownMembersAreLeftOut() {
        SortedMap<Integer, MemberState> states = new TreeMap<>(Map.of(
                4,
                MemberState.ALIVE,
                5,
                MemberState.ALIVE,
                6,
                MemberState.DEAD,
                8,
                MemberState.DEAD,
                9,
                MemberState.LEFT));

        String text = SiteSummary.of(states, 70).text();

        assertThat(text).isEqualTo("4-5 ALIVE, 6 DEAD, 8 DEAD, 9 LEFT at 70 ms");
        assertThat(latest(text).orElseThrow().states(SITE)).isEqualTo(states);
    }

    @Test
    void theLatestSummaryHoldsAndAnyOutranksAnUnreachableSite() {
        assertThat(latest(
                        "4 DEAD at 100 ms",
                        "4 ALIVE at 99 ms",
                        SiteSummary.unreachable(SITE).text()))
                .contains(new SiteSummary("4 DEAD", 100));
    }

    @Test
    void garbledTextSaysNothingAndNoSummarySpeaksOfAnotherSite() {
        assertThat(latest("4 ALIVE at noon")).isEmpty();
        assertThat(latest("1-999999999 DEAD at 1 ms").orElseThrow().states(SITE))
                .containsOnlyKeys(SITE.members());
    }

    private static Optional<SiteSummary> latest(String... texts) {
        return SiteSummary.latest(SITE, Stream.of(texts).map(text -> Map.of(SITE.name(), text)));
    }
}
