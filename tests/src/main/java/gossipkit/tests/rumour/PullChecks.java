package gossipkit.tests.rumour;

import static gossipkit.tests.Demands.demand;
import static gossipkit.tests.rumour.harness.Demands.demandNo;
import static gossipkit.tests.rumour.harness.Values.BOB;
import static gossipkit.tests.rumour.harness.Values.CAKE;
import static gossipkit.tests.rumour.harness.Values.CAT;
import static gossipkit.tests.rumour.harness.Values.DAN;
import static gossipkit.tests.rumour.harness.Values.PEERS;
import static gossipkit.tests.rumour.harness.Values.SOUP;
import static gossipkit.tests.rumour.harness.Values.rumour;
import static gossipkit.tests.rumour.harness.Values.rumours;

import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourMessage.Pull;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.rumour.RumourSettings;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.rumour.harness.Actions;
import gossipkit.tests.rumour.harness.Conversation;
import gossipkit.tests.rumour.harness.Member;
import gossipkit.tests.rumour.harness.Step;
import gossipkit.tests.rumour.harness.Step.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Task 5: members also ask, so that nobody is missed. */
@Checks(value = "pull", builtIn = true)
public class PullChecks {

    private static final RumourSettings PULL_ONLY = RumourSettings.defaults().withPullEvery(1);

    @Example
    @Check(rules = "Q2")
    void whoAsksGetsWhatIsMissing() {
        Member ann = Member.start();
        ann.isGiven(CAKE);
        ann.demandSent(ann.isAsked(BOB), BOB, new Push(List.of(CAKE)));
        Actions actions = ann.isAsked(BOB, CAKE);
        demand("Q2.not-what-the-pull-names", !actions.tell(CAKE), "no Push of cake, which the Pull names", actions);
    }

    @Example
    @Check(rules = {"Q1", "Q2"})
    void whoAsksGetsNothingTwice() {
        Symptoms.demandPullIsRead();
        Member ann = Member.start(PULL_ONLY);
        ann.isGiven(CAKE);
        ann.demandSent(ann.tick(List.of(BOB)), BOB, new Pull(Set.of("cake")));
        Actions actions = ann.isAsked(BOB, CAKE);
        demand("Q2.not-what-the-pull-names", !actions.tell(CAKE), "no Push of cake, which the Pull names", actions);
    }

    @Example
    @Check(rules = "Q2")
    void coldNewsIsGivenToWhoAsks() {
        Member ann = Member.start(RumourSettings.defaults().withCoolAfter(1));
        ann.hears(CAT, CAKE);
        ann.learnsKnown(CAT, CAKE);
        boolean cooled = ann.hot().isEmpty();
        ann.demandSent(ann.isAsked(BOB), BOB, new Push(List.of(CAKE)));
        demand("Q2.cold-stays-cold", !cooled || ann.hot().isEmpty(), "an empty hot() after the Pull", ann.hot());
        ann.demand(ann.isAsked(BOB, CAKE), found -> demandNo("Q2.no-empty-push", Push.class, found), "Q2");
    }

    @Example
    @Check(rules = "Q1")
    void aPullNamesAllThatIsHeld() {
        Member ann = Member.start(PULL_ONLY.withCoolAfter(1));
        ann.demandSent(ann.tick(List.of(BOB)), BOB, new Pull(Set.of()));
        ann.isGiven(CAKE, SOUP);
        ann.learnsKnown(CAT, CAKE);
        ann.demandSent(ann.tick(List.of(BOB)), BOB, new Pull(Set.of("cake", "soup")));
    }

    @Example
    @Check(rules = "Q1", falseAlarm = 4e-12)
    void eachPeerIsAskedAsOftenAsAnyOther() {
        Member ann = Member.start(PULL_ONLY);
        // Whoever has spoken to it is no more and no less likely.
        ann.hears(BOB, CAKE);
        ann.learnsKnown(CAT, CAKE);
        ann.isAsked(DAN);
        ann.demandFairDraws("Q1.fair-draw", Pull.class, 1, () -> ann.tick(PEERS));
    }

    @Example
    @Check(rules = "Q2")
    void anAnswerHasRoomForMaxRumours() {
        Member ann = Member.start();
        ann.isGiven(rumours(12).toArray(Rumour[]::new));
        Actions actions = ann.isAsked(BOB);
        List<Push> pushes = actions.messages(Push.class);
        boolean full = pushes.size() == 1 && new HashSet<>(pushes.get(0).rumours()).size() == 10;
        ann.demand(actions, found -> demand("Q2.one-push", full, "one Push with 10 of 12 rumours", found), "Q2");
    }

    @Property(tries = 40)
    @Check(rules = "Q2", direct = true)
    void anyAnswerIsAsFullAsItCanBe(
            @ForAll @IntRange(min = 1, max = 4) int maxRumours, @ForAll @Size(min = 1, max = 12) List<Boolean> named) {
        List<Rumour> held = rumours(named.size());
        Member ann = Member.watched(RumourSettings.defaults().withMaxRumours(maxRumours), "Q2");
        held.forEach(ann::isGiven);
        ann.isAsked(
                BOB,
                held.stream().filter(rumour -> named.get(held.indexOf(rumour))).toArray(Rumour[]::new));
    }

    @Property(tries = 50)
    @Check(rules = {"Q1", "Q2"})
    void anyQuestions(@ForAll("questions") List<Step> steps) {
        RumourSettings settings =
                RumourSettings.defaults().withFanout(1).withCoolAfter(1).withMaxRumours(2);
        Conversation.demand(steps, settings, "Q1", "Q2");
    }

    @Provide
    Arbitrary<List<Step>> questions() {
        return Step.conversations(Kind.TICK, Kind.PULL, Kind.PUSH, Kind.KNOWN, Kind.LONELY_TICK);
    }
}
