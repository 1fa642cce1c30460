package gossipkit.tests.rumour.harness;

import gossipkit.net.Address;
import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourAction;
import gossipkit.rumour.RumourAction.Send;
import gossipkit.rumour.RumourMessage;
import gossipkit.rumour.RumourMessage.Known;
import gossipkit.rumour.RumourMessage.Pull;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.rumour.RumourSettings;
import gossipkit.rumour.Rumours;
import gossipkit.sim.Trace;
import gossipkit.sim.TraceEvent;
import gossipkit.tests.Holdings;
import gossipkit.tests.Subject;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** One member under test, called ann, among peers that the check plays. Time passes with its ticks. */
public final class Member {

    private static final String NAME = "ann";
    /** Late enough for all that ends within this second, and before the next tick. */
    private static final Duration LATE = Duration.ofMillis(900);

    private final WatchedMember protocol;
    private final boolean judged;
    private final Trace trace;
    private Duration lastTick = Duration.ZERO;
    private Duration now = Duration.ZERO;
    private long messages;
    private boolean looks = true;

    private Member(RumourSettings settings, long stream, String... rules) {
        this.judged = rules.length > 0;
        String seed = "seed " + Subject.seed() + (stream == 0 ? "" : ", random stream " + stream);
        this.trace = new Trace(NAME + " alone, " + seed + ", " + RumourAdapter.text(settings));
        Subject.began(RumourWords.run(trace));
        InstantSource clock = () -> Values.START.plus(now);
        SplittableRandom random = new SplittableRandom(Subject.seedFor("member " + stream));
        Rumours made =
                Guard.call(NAME, "new RumourProtocol(...)", () -> Subject.make(Rumours.class, settings, random, clock));
        this.protocol = new WatchedMember(made, settings, clock, new AskedRules(Set.of(rules)));
        Holdings.offer(() -> protocol.holdings(NAME));
    }

    /** One with the default settings. */
    public static Member start() {
        return start(RumourSettings.defaults());
    }

    /** One with those settings. */
    public static Member start(RumourSettings settings) {
        return start(settings, 0);
    }

    /** @param stream tells random streams apart: with another one, it makes other random choices */
    public static Member start(RumourSettings settings, long stream) {
        return new Member(settings, stream);
    }

    /** One with a model beside it: a call that breaks one of those rules throws {@link gossipkit.tests.RuleBroken}. */
    public static Member watched(RumourSettings settings, String... rules) {
        return new Member(settings, 0, rules);
    }

    /** Whether the model looks at its views after the next calls. */
    void looksAtViews(boolean wanted) {
        looks = wanted;
    }

    /** Its application has news. */
    public Actions publish(Rumour rumour) {
        return call("publish(" + rumour + ")", () -> protocol.publish(rumour));
    }

    /** A peer tells it those rumours. */
    public Actions hears(Address from, Rumour... rumours) {
        return receive(from, new Push(List.of(rumours)));
    }

    /** A peer says that it knew those rumours. */
    public Actions learnsKnown(Address from, Rumour... rumours) {
        return receive(from, new Known(ids(rumours)));
    }

    /** A peer that holds those rumours asks for others. */
    public Actions isAsked(Address from, Rumour... held) {
        return receive(from, new Pull(ids(held)));
    }

    private static Set<String> ids(Rumour... rumours) {
        return Arrays.stream(rumours).map(Rumour::id).collect(Collectors.toSet());
    }

    /** A message arrives, now. */
    public Actions receive(Address from, RumourMessage message) {
        add(Values.nameOf(from), NAME, message);
        return carryOut("handleMessage(" + message + ")", () -> protocol.handleMessage(from, message));
    }

    /** A second after the last tick, the next one. */
    public Actions tick(List<Address> peers) {
        lastTick = lastTick.plus(RumourAdapter.TICK);
        now = lastTick;
        String names = peers.stream().map(Values::nameOf).collect(Collectors.joining(", "));
        return call("tick([" + names + "])", () -> protocol.tick(peers));
    }

    /** The next push tick. A pull tick may come before it (Q1). */
    public Actions pushTick(List<Address> peers) {
        Actions actions = tick(peers);
        return actions.sends(Pull.class).isEmpty() ? actions : tick(peers);
    }

    /** Time passes, almost until the next tick. */
    public void waitForTick() {
        now = lastTick.plus(LATE);
    }

    /** The ids of what it holds. */
    public Set<String> held() {
        return Guard.ids(NAME, "held()", protocol::held);
    }

    /** The ids of what is hot. */
    public Set<String> hot() {
        return Guard.ids(NAME, "hot()", protocol::hot);
    }

    /** How many objects it holds; empty where they cannot be counted. */
    public OptionalLong heldObjects() {
        return protocol.heldObjects();
    }

    /** What a call returns, as it is: for checks that look at it again later. */
    public <T> T ask(String text, Function<Rumours, T> call) {
        return Guard.call(NAME, text, () -> call.apply(protocol));
    }

    private Actions call(String text, Supplier<List<RumourAction>> call) {
        trace.add(new TraceEvent.Called(now.toMillis(), NAME, text));
        return carryOut(text, call);
    }

    private Actions carryOut(String text, Supplier<List<RumourAction>> call) {
        Actions actions = Guard.call(NAME, text, () -> new Actions(Guard.call(NAME, text, call)));
        for (Object action : actions.all()) {
            if (action instanceof Send send) {
                add(NAME, Values.nameOf(send.to()), send.message());
            } else {
                trace.add(new TraceEvent.Told(now.toMillis(), NAME, action));
            }
        }
        trace.lasts(now.toMillis());
        if (judged && looks) {
            protocol.judge(NAME, actions);
        } else if (judged) {
            protocol.judgeActions(actions);
        }
        return actions;
    }

    /** The peers are played, so what is sent to them arrives at once. */
    private void add(String from, String to, RumourMessage message) {
        messages++;
        trace.add(new TraceEvent.Sent(now.toMillis(), messages, from, Optional.of(to), message));
        trace.add(new TraceEvent.Arrived(now.toMillis(), messages));
    }
}
