package gossipkit.tests.protocol;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.sim.BudgetExhausted;
import gossipkit.sim.SimulationSettings;
import gossipkit.sim.Step;
import gossipkit.tests.Subject;
import gossipkit.tests.protocol.Chat.Heard;
import gossipkit.tests.protocol.Chat.Line;
import gossipkit.tests.protocol.Chat.Send;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SimulatedGroupTest {

    @AfterEach
    void forgetTheRun() {
        Subject.bind(null, 1);
    }

    /** node1 has just sent that text to the three others. */
    private static SimulatedGroup<Chat> afterSaying(String text, Roles roles) {
        SimulationSettings network = SimulatedGroup.calm(4, 0)
                .withLatency(ofMillis(10), ofMillis(10))
                .withEventBudget(1_000);
        return new SimulatedGroup<>(Chat.PROTOCOL, network, roles)
                .act(cluster -> cluster.call(1, "say()", chat -> chat.say(text, 2, 3, 4)));
    }

    @Test
    void membersHearALiarsStoriesAtTheTimesOfTheirOwnClocks() {
        Liar liar = Liar.twoFaced(Set.of(Nodes.address(3)), honest -> new Send(honest.to(), new Line("y")));
        SimulatedGroup<Chat> group = afterSaying(
                "x", Roles.honest().lying(1, liar).clockAhead(3, ofSeconds(2)).played(4));

        List<Step<Chat>> steps = group.record(cluster -> cluster.runFor(ofSeconds(1)));

        assertThat(steps)
                .flatMap(step -> new Actions(step.actions()).ofType(Heard.class))
                .containsExactly(new Heard("x", Instant.ofEpochMilli(10)), new Heard("y", Instant.ofEpochMilli(2_010)));
    }

    @Test
    void aWatcherSeesOnlyHonestMembers() {
        List<String> called = new ArrayList<>();

        afterSaying("again", Roles.honest().lying(1, Liar.repeating()).played(3, 4))
                .watch(step -> called.add(step.member()))
                .runFor(ofMillis(20));

        assertThat(called).containsExactly("node2", "node2");
    }

    @Test
    void itSaysWhetherTheGroupCameToRest() {
        SimulatedGroup<Chat> quiet = afterSaying("x", Roles.honest());

        assertThat(quiet.runUntilQuiet(ofMillis(10), ofSeconds(1))).isTrue();
        assertThat(quiet.messages()).isEqualTo(3);
        assertThat(afterSaying("again", Roles.honest()).runUntilQuiet(ofMillis(10), ofSeconds(1)))
                .isFalse();
    }

    @Test
    void anEndlessRunBreaksTheRuleThatIsNamedForIt() {
        SimulatedGroup<Chat> unnamed = afterSaying("again", Roles.honest());
        SimulatedGroup<Chat> named = afterSaying("again", Roles.honest()).blameEndlessRunOn("G1", "an end");

        assertThatThrownBy(() -> unnamed.runFor(ofSeconds(60))).isInstanceOf(BudgetExhausted.class);
        assertThatThrownBy(() -> named.runFor(ofSeconds(60))).hasMessageStartingWith("G1: expected an end, found ");
    }

    @Test
    void aCallWithNullMustThrow() {
        SimulatedGroup<Chat> group = afterSaying("x", Roles.honest());

        group.demandRefused(2, "ring(null)", chat -> chat.ring(null));
        assertThatThrownBy(() -> group.demandRefused(2, "say(null)", chat -> chat.say(null)))
                .hasMessageStartingWith("R1: expected say(null) to throw");
    }
}
