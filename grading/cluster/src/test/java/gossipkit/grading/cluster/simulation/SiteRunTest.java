package gossipkit.grading.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.cluster.metrics.SiteCounts;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.sim.Sites.Site;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberState;
import gossipkit.tests.swim.simulation.SwimSimulation;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SiteRunTest {

    private static final String POOLS = "sites north=5,south=4; topology pools; ";

    private static LoadedSubject reference;

    @BeforeAll
    static void load() throws Ungradable {
        reference = new Subjects().load("solution");
    }

    @Test
    void inPoolsOnlyBridgesTalkToOtherSitesAndStillAllKnowAll() {
        ClusterRun flat = run("sites north=5,south=4; for 20s");
        ClusterRun pools = run(POOLS + "for 20s");

        assertThat(agreeing(pools)).isEqualTo(9);
        assertThat(agreeing(flat)).isEqualTo(9);
        assertThat(sites(pools).bytes()).isPositive().isLessThan(sites(flat).bytes() / 2);
    }

    @Test
    void betweenSitesOfOneMemberEveryByteCounts() {
        ClusterRun run = run("sites north=1,south=1; for 10s; wan-loss 30%");

        assertThat(sites(run).bytes()).isEqualTo(run.counts().traffic().all().bytes());
        assertThat(sites(run).messages()).isEqualTo(run.counts().traffic().all().messages());
        assertThat(run.counts().traffic().lost()).containsOnlyKeys("loss between sites");
    }

    @ParameterizedTest
    @ValueSource(strings = {"node5", "node1"})
    void aCrashReachesTheOtherSiteWithinASlowRoundOfItsDetection(String victim) {
        ClusterRun run = run(POOLS + "for 40s; crash " + victim + "@10s");

        long atHome = run.counts().detections().get(0).declaredAt().orElseThrow();
        assertThat(beliefs(run).detections().get(0).knownAt().orElseThrow()).isBetween(atHome + 80, atHome + 7_000);
        assertThat(beliefs(run).millisWithoutBridge()).containsEntry("north", 0L);
        assertThat(agreeing(run)).isEqualTo(8);
    }

    @Test
    void aSiteWithoutBridgesIsBelievedDeadUntilOneRestarts() {
        String outage = POOLS + "crash node1,node2@10s; ";
        ClusterRun cutOff = run(outage + "for 80s");
        ClusterRun back = run(outage + "restart node2@80s; for 100s");

        assertThat(beliefs(cutOff).believedDead()).isEqualTo(3);
        assertThat(beliefs(back).believedDead()).isZero();
        assertThat(beliefs(back).millisWithoutBridge())
                .containsEntry("north", 70_000L)
                .containsEntry("south", 0L);
        assertThat(agreeing(back)).isEqualTo(8);
    }

    @Test
    void theSlowPoolNoticesTheCrashOfASiteOfOneMember() {
        ClusterRun run = run("sites a=3,b=1,c=2; topology pools; crash b@10s; leave node1@12s; for 80s");

        assertThat(run.counts().detections()).singleElement().satisfies(crash -> {
            assertThat(crash.member()).isEqualTo("node4");
            assertThat(crash.suspectedAt()).isPresent();
        });
        assertThat(agreeing(run)).isEqualTo(4);
    }

    @Test
    void poolsOutlastAPartitionThatSplitsAFlatClusterForGood() {
        String split = "partition north/south@10s..35s; for 60s";
        ClusterRun flat = run("sites north=5,south=4; " + split);
        ClusterRun pools = run(POOLS + split);

        assertThat(beliefs(flat).believedDead()).isEqualTo(9);
        assertThat(beliefs(pools).believedDead()).isZero();
        assertThat(beliefs(pools).falseSuspicions())
                .isPositive()
                .isEqualTo(pools.counts().swim().orElseThrow().falseAlarms().raised(MemberState.SUSPECT));
    }

    @Test
    void sitesWithoutSizesShareTheMembers() {
        assertThat(scenario("nodes 8; sites a,b,c").sites().orElseThrow().all())
                .containsExactly(new Site("a", 1, 3), new Site("b", 4, 6), new Site("c", 7, 8));
    }

    @Test
    void theFastPoolsTakeTheSettingsOfTheScenario() {
        assertThat(scenario(POOLS + "for 5s").config())
                .isEqualTo(GossipConfig.defaults().withFanout(5));
        assertThat(scenario(POOLS + "fanout 2").config())
                .isEqualTo(GossipConfig.defaults().withFanout(2));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '/',
            quoteCharacter = '"',
            value = {
                "sites north=3 / sites: name 2 to 12 sites",
                "sites north=3,south / sites: south has no size",
                "sites north=3,south=0 / sites: the site south has no member",
                "nodes 2; sites a,b,c / sites: the site c has no member",
                "sites north=3,north=2 / sites: two sites are called north",
                "sites node1=3,south=2 / sites: 'node1' cannot be the name of a site",
                "sites north=3,south=999999999 / sites: too many members: at most 5000",
                "sites north=3,south=2; nodes 6 / nodes: 6, but the sites have 5 members",
                "wan-loss 5% / wan-loss: there are no sites",
                "topology pools / topology: there are no sites",
                "sites a,b; topology star / topology: 'star' is not a topology",
                "sites a,b; wan-latency 25h / wan-latency: '25h' is too long",
                "sites a,b; partition a|c@1s..2s / partition: there is no site 'c'; choose from a, b",
                "sites a,b; crash $1@1s / crash: '$1' names no members"
            })
    void whatCannotBeIsRefusedWithItsCause(String options, String message) {
        assertThatThrownBy(() -> scenario(options))
                .isInstanceOf(UsageError.class)
                .hasMessageStartingWith(message);
    }

    private static int agreeing(ClusterRun run) {
        return run.counts().rounds().get(run.counts().rounds().size() - 1).informed();
    }

    private static SiteCounts sites(ClusterRun run) {
        return run.counts().sites().orElseThrow();
    }

    private static SiteCounts.Beliefs beliefs(ClusterRun run) {
        return sites(run).beliefs().orElseThrow();
    }

    private static ClusterRun run(String options) {
        return ClusterRunner.of(List.of(reference), scenario(options), ClusterRunner.guard(9))
                .run(now -> {})
                .complete(options);
    }

    /** @param options such as {@code nodes 5; for 10s} */
    private static Scenario scenario(String options) {
        Map<String, Key> keys = Key.all().stream().collect(Collectors.toMap(Key::word, key -> key));
        List<Said> said = Stream.of(options.split("; "))
                .map(option -> option.split(" "))
                .map(words -> new Said(keys.get(words[0]), words[1], words[0]))
                .toList();
        return Scenario.of(new SwimSimulation(), said);
    }
}
