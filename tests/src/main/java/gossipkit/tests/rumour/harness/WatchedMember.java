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
import gossipkit.tests.HeldObjects;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A member under test with a model beside it. Once its host has carried out what a call returned, and so the run can
 * tell of it, {@link #judge} compares the two.
 */
final class WatchedMember implements Rumours {

    private final Rumours member;
    private final ExpectedMember expected;
    private final InstantSource clock;
    private Consumer<Actions> lastCall;

    /** @param rules what to look at */
    WatchedMember(Rumours member, RumourSettings settings, InstantSource clock, AskedRules rules) {
        this.member = member;
        this.expected = new ExpectedMember(settings, rules);
        this.clock = clock;
    }

    /**
     * @param name of the member
     * @param actions what the last call returned
     * @throws gossipkit.tests.RuleBroken if it broke one of the rules
     */
    void judge(String name, Actions actions) {
        judgeActions(actions);
        expected.shows(Guard.ids(name, "held()", member::held), Guard.ids(name, "hot()", member::hot), clock.instant());
    }

    OptionalLong heldObjects() {
        return HeldObjects.of(member);
    }

    /** The same without a look at its views. */
    void judgeActions(Actions actions) {
        lastCall.accept(actions);
    }

    @Override
    public List<RumourAction> publish(Rumour rumour) {
        lastCall = actions -> expected.publishes(rumour, clock.instant(), actions);
        return member.publish(rumour);
    }

    @Override
    public List<RumourAction> tick(List<Address> peers) {
        lastCall = actions -> expected.ticks(peers, clock.instant(), actions);
        return member.tick(peers);
    }

    @Override
    public List<RumourAction> handleMessage(Address from, RumourMessage message) {
        lastCall = actions -> {
            if (message instanceof Push push) {
                expected.gets(from, push, clock.instant(), actions);
            } else if (message instanceof Known known) {
                expected.gets(known, actions);
            } else {
                expected.gets(from, (Pull) message, clock.instant(), actions);
            }
        };
        return member.handleMessage(from, message);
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
