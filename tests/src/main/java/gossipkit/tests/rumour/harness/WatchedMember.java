package gossipkit.tests.rumour.harness;

import gossipkit.net.Address;
import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourAction;
import gossipkit.rumour.RumourMessage;
import gossipkit.rumour.RumourMessage.Known;
import gossipkit.rumour.RumourMessage.Pull;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.rumour.RumourSettings;
import gossipkit.rumour.Rumours;
import gossipkit.tests.CheckStep;
import gossipkit.tests.HeldObjects;
import gossipkit.tests.Holdings;
import gossipkit.tests.Referee;
import gossipkit.tests.Subject;
import gossipkit.tests.protocol.Guard;
import gossipkit.tests.protocol.Protocol;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * A member under test with a model beside it. Once its host has carried out what a call returned, and so the run can
 * tell of it, {@link #judge} compares the two.
 */
final class WatchedMember implements Rumours {

    /** A call at the very end of a rumour has two correct answers. With this step, none meets an odd millisecond. */
    private static final Duration CLOCK_STEP = Duration.ofMillis(2);

    private final Rumours member;
    private final ExpectedMember expected;
    private final InstantSource clock;
    private final RumourSettings settings;
    private final List<BiConsumer<ExpectedMember, Actions>> calls = new ArrayList<>();

    private WatchedMember(RumourSettings settings, RandomGenerator random, InstantSource clock, Referee rules) {
        this.member = Subject.make(Rumours.class, settings, random, clock);
        this.expected = new ExpectedMember(settings, rules);
        this.clock = clock;
        this.settings = settings;
    }

    /** So many members, whose models look at those rules. */
    static Protocol<Rumours> protocol(RumourSettings settings, int members, String... rules) {
        Referee referee = Referee.ofRules(rules);
        return RumourAdapter.of(
                (self, random, clock) ->
                        new WatchedMember(settings, random, InstantSource.tick(clock, CLOCK_STEP), referee),
                settings,
                members,
                false);
    }

    /** The ids that a view of that member returns, in order. */
    static Set<String> ids(String name, String text, Supplier<Set<String>> view) {
        return Guard.call(name, text, () -> new TreeSet<>(Guard.call(name, text, view)));
    }

    /**
     * @param name of the member
     * @param actions what the last call returned
     * @throws gossipkit.tests.RuleBroken if it broke one of the rules
     */
    void judge(String name, Actions actions) {
        judgeActions(actions);
        expected.shows(ids(name, "held()", member::held), ids(name, "hot()", member::hot), clock.instant());
    }

    OptionalLong heldObjects() {
        return HeldObjects.of(member);
    }

    /** The same without a look at its views. */
    void judgeActions(Actions actions) {
        CheckStep.lastCall().judge(() -> calls.get(calls.size() - 1).accept(expected, actions));
    }

    /** What it holds beside what it should. A new model hears all calls: the judging one may have stopped, or be idle. */
    Holdings holdings(String name) {
        return modelAfter(calls.size()).holdings(name, member.held(), member.hot(), clock.instant());
    }

    /** Throws if the last call, which returned those actions, broke one of those rules. */
    void explain(Actions actions, String... rules) {
        ExpectedMember model = modelAfter(calls.size() - 1);
        model.reportTo(Referee.ofRules(rules));
        CheckStep.lastCall().judge(() -> calls.get(calls.size() - 1).accept(model, actions));
    }

    private ExpectedMember modelAfter(int count) {
        ExpectedMember model = new ExpectedMember(settings, Referee.ofRules());
        calls.subList(0, count).forEach(call -> call.accept(model, new Actions(List.of())));
        return model;
    }

    /** A call that throws has not happened. */
    private List<RumourAction> follow(List<RumourAction> returned, BiConsumer<ExpectedMember, Actions> call) {
        calls.add(call);
        return returned;
    }

    @Override
    public List<RumourAction> publish(Rumour rumour) {
        Instant now = clock.instant();
        return follow(member.publish(rumour), (model, actions) -> model.publishes(rumour, now, actions));
    }

    @Override
    public List<RumourAction> tick(List<Address> peers) {
        Instant now = clock.instant();
        return follow(member.tick(peers), (model, actions) -> model.ticks(peers, now, actions));
    }

    @Override
    public List<RumourAction> handleMessage(Address from, RumourMessage message) {
        Instant now = clock.instant();
        return follow(member.handleMessage(from, message), (model, actions) -> {
            switch (message) {
                case Push push -> model.gets(from, push, now, actions);
                case Known known -> model.gets(known, actions);
                case Pull pull -> model.gets(from, pull, now, actions);
            }
        });
    }

    @Override
    public Set<String> held() {
        return member.held();
    }

    @Override
    public Set<String> hot() {
        return member.hot();
    }
}
