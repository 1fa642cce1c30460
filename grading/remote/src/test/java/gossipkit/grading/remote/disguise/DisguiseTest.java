package gossipkit.grading.remote.disguise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipAction.ScheduleTimer;
import gossipkit.swim.MembershipProtocol;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** What a test can see of the member that it calls, and what not. */
class DisguiseTest {

    /** @param answer what the member does, whatever it is called */
    private static MembershipProtocol disguised(InvocationHandler answer, long chance) {
        Class<?>[] types = {MembershipProtocol.class};
        return new Disguise(
                () -> (MembershipProtocol)
                        Proxy.newProxyInstance(MembershipProtocol.class.getClassLoader(), types, answer),
                new SplittableRandom(chance));
    }

    private static GossipAction timer(String name, int millis) {
        return new ScheduleTimer(name, Duration.ofMillis(millis));
    }

    @Test
    void theOrderOfActionsIsChance() {
        List<GossipAction> actions = List.of(timer("a", 1), timer("b", 2), timer("c", 3));
        Set<List<Long>> orders = new HashSet<>();
        for (int chance = 0; chance < 50; chance++) {
            orders.add(disguised((member, call, arguments) -> actions, chance).tick().stream()
                    .map(action -> ((ScheduleTimer) action).delay().toMillis())
                    .toList());
        }
        assertThat(orders)
                .hasSizeGreaterThan(1)
                .allSatisfy(order -> assertThat(order).containsExactlyInAnyOrder(1L, 2L, 3L));
    }

    @Test
    void aTimerIsKnownByTheNameThatWasShownAndNotByItsOwn() {
        MembershipProtocol member = disguised(
                (self, call, arguments) ->
                        arguments == null || arguments[0].equals("probe") ? List.of(timer("probe", 1)) : List.of(),
                1);
        String shown = ((ScheduleTimer) member.tick().get(0)).name();
        assertThat(shown).doesNotContain("probe");
        assertThat(member.handleTimer(shown)).hasSize(1);
        assertThat(member.handleTimer("probe")).isEmpty();
    }

    @Test
    void ofAnExceptionOnlyTheKindIsTold() {
        assertThatThrownBy(() -> throwing(new NullPointerException("mine")).tick())
                .isExactlyInstanceOf(NullPointerException.class)
                .hasMessage(null)
                .satisfies(thrown -> assertThat(thrown.getStackTrace()).isEmpty());
        for (Throwable thrown : List.of(new ArithmeticException("mine"), new StackOverflowError())) {
            assertThatThrownBy(() -> throwing(thrown).clusterSize())
                    .isExactlyInstanceOf(IllegalStateException.class)
                    .hasMessage("the call threw an exception")
                    .hasNoCause();
        }
    }

    private static MembershipProtocol throwing(Throwable thrown) {
        return disguised(
                (member, call, arguments) -> {
                    throw thrown;
                },
                1);
    }

    @Test
    void aListThatTheMemberKeepsIsSeenToChange() {
        List<GossipAction> kept = new ArrayList<>(List.of(timer("a", 1)));
        List<GossipAction> returned =
                disguised((member, call, arguments) -> kept, 1).tick();
        kept.add(timer("b", 2));
        assertThat(returned).hasSize(2);
        returned.clear();
        assertThat(kept).isEmpty();
    }
}
