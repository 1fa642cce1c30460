package gossipkit.tests.rumour.harness;

import gossipkit.net.Address;
import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourMessage;
import gossipkit.rumour.RumourMessage.Known;
import gossipkit.rumour.RumourMessage.Pull;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.rumour.RumourSettings;
import gossipkit.rumour.Rumours;
import gossipkit.tests.Holdings;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.protocol.ActionList;
import gossipkit.tests.protocol.LoneMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/** One member under test, called ann, among peers that the check plays. Time passes with its ticks. */
public final class Member {

    private static final String NAME = "ann";
    /** Late enough for all that ends within this second, and before the next tick. */
    private static final Duration LATE = Duration.ofMillis(900);

    private static final int TICKS_PER_ROUND = 1_000;

    /** About three standard deviations of a peer's share in one round. */
    private static final double DOUBTFUL_BIAS = 0.045;

    private final LoneMember<Rumours> lone;
    private final WatchedMember protocol;
    private final boolean judged;
    private Duration lastTick = Duration.ZERO;
    private boolean looks = true;

    private Member(RumourSettings settings, long stream, String... rules) {
        this.judged = rules.length > 0;
        this.lone = new LoneMember<>(
                WatchedMember.protocol(settings, 1, rules),
                Values.ANN,
                Values::nameOf,
                "new RumourProtocol(...)",
                stream);
        this.protocol = (WatchedMember) lone.member();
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
        return judge(lone.call("publish(" + rumour + ")", ann -> ann.publish(rumour)));
    }

    /** Sets up a check of a later task. The rumours come one by one, and in a Push if publish does not store them. */
    public void isGiven(Rumour... rumours) {
        for (Rumour rumour : rumours) {
            publish(rumour);
            if (!held().contains(rumour.id())) {
                hears(Values.BOB, rumour);
            }
        }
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
        return judge(lone.receive(from, message));
    }

    /** A second after the last tick, the next one. */
    public Actions tick(List<Address> peers) {
        lastTick = lastTick.plus(RumourAdapter.TICK);
        lone.skipTo(lastTick);
        String names = peers.stream().map(Values::nameOf).collect(Collectors.joining(", "));
        return judge(lone.call("tick([" + names + "])", ann -> ann.tick(peers)));
    }

    /** The next push tick. A pull tick may come before it (Q1). */
    public Actions pushTick(List<Address> peers) {
        Actions actions = tick(peers);
        return actions.sends(Pull.class).isEmpty() ? actions : tick(peers);
    }

    /** Its next tick comes that much later. */
    public void pause(Duration howLong) {
        lastTick = lastTick.plus(howLong);
    }

    /** Time passes, almost until the next tick. */
    public void waitForTick() {
        lone.skipTo(lastTick.plus(LATE));
    }

    /** The ids of what it holds. */
    public Set<String> held() {
        return WatchedMember.ids(NAME, "held()", protocol::held);
    }

    /** The ids of what is hot. */
    public Set<String> hot() {
        return WatchedMember.ids(NAME, "hot()", protocol::hot);
    }

    /** How many objects it holds; empty where they cannot be counted. */
    public OptionalLong heldObjects() {
        return protocol.heldObjects();
    }

    /** What a call returns, as it is: for checks that look at it again later. */
    public <T> T ask(String text, Function<Rumours, T> call) {
        return lone.ask(text, call);
    }

    /** The failure of a call that was made with {@link #ask}, and has accepted null. */
    @API(status = API.Status.INTERNAL)
    public RuleBroken notRefused(String text) {
        return lone.notRefused(text);
    }

    /**
     * A scene makes a demand of the last call. If it fails, the model names the clause, since it tells more ways to fail
     * apart than a scene does.
     *
     * @param rules those that the demand is about
     */
    public void demand(Actions actions, Consumer<Actions> demand, String... rules) {
        try {
            demand.accept(actions);
        } catch (RuleBroken broken) {
            protocol.explain(actions, rules);
            throw broken;
        }
    }

    /** The last call should have delivered those rumours, each once, and no others. */
    public void demandDelivered(Actions actions, Rumour... rumours) {
        demand(actions, found -> Demands.demandDelivered("H1.only-what-came", found, rumours), "H1", "H2", "E1");
    }

    /** The last call should have sent that message, and no other of its kind. */
    public void demandSent(Actions actions, Address to, RumourMessage message) {
        String clause = switch (message) {
            case Known _ -> "K1.one-known";
            case Push _ -> "Q2.one-push";
            case Pull _ -> "Q1.one-pull-and-nothing-else";
        };
        demand(actions, found -> Demands.demandSent(clause, found, to, message), clause.substring(0, 2));
    }

    /**
     * Each peer should get that kind of message about as often as any other. Counts that leave a doubt get up to four
     * rounds of ticks, so that a small bias shows too.
     *
     * @param each how many peers get one in a tick
     */
    @API(status = API.Status.INTERNAL)
    public void demandFairDraws(String clause, Class<? extends RumourMessage> kind, int each, Supplier<Actions> tick) {
        List<Address> drawn = new ArrayList<>();
        for (int ticks = 1; ticks <= 4 * TICKS_PER_ROUND; ticks++) {
            Actions last = tick.get();
            drawn.addAll(last.receivers(kind));
            if (ticks % TICKS_PER_ROUND == 0) {
                int draws = ticks;
                demand(last, any -> Demands.demandFair(clause, drawn, draws, each), RuleBroken.ruleOf(clause));
                int usual = draws * each / Values.PEERS.size();
                if (Values.PEERS.stream()
                        .allMatch(
                                peer -> Math.abs(Collections.frequency(drawn, peer) - usual) < DOUBTFUL_BIAS * draws)) {
                    return;
                }
            }
        }
    }

    /** That condition should hold for what the last call, a push tick, returned. */
    public void demandOfPushes(Actions actions, boolean holds, String expected) {
        demand(actions, found -> gossipkit.tests.Demands.demand("P1.enough-peers", holds, expected, found), "P1", "P2");
    }

    private Actions judge(ActionList returned) {
        Actions actions = new Actions(returned.all());
        if (judged && looks) {
            protocol.judge(NAME, actions);
        } else if (judged) {
            protocol.judgeActions(actions);
        }
        return actions;
    }
}
