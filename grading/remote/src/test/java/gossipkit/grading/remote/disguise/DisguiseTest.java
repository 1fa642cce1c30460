package gossipkit.grading.remote.disguise;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.broadcast.BroadcastAction;
import gossipkit.broadcast.BroadcastProtocol;
import gossipkit.grading.remote.wire.Contract;
import gossipkit.net.Bytes;
import gossipkit.net.TimerRequest;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipAction.ScheduleTimer;
import gossipkit.swim.Member;
import gossipkit.swim.MembershipProtocol;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** What a test can see of the member that it calls, and what not. */
class DisguiseTest {

    /** @param answer what the member does, whatever it is called */
    private static MembershipProtocol disguised(InvocationHandler answer, long chance) {
        Class<?>[] types = {MembershipProtocol.class};
        Object member = Proxy.newProxyInstance(MembershipProtocol.class.getClassLoader(), types, answer);
        return Disguise.of(MembershipProtocol.class, member, new SplittableRandom(chance));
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
        DisguisingWrapper host = new DisguisingWrapper(() -> 1);
        assertThat(host.shown(new NullPointerException("mine")))
                .isExactlyInstanceOf(NullPointerException.class)
                .hasMessage(null)
                .satisfies(thrown -> assertThat(thrown.getStackTrace()).isEmpty());
        assertThat(host.shown(new NumberFormatException("mine")))
                .isExactlyInstanceOf(IllegalArgumentException.class)
                .hasMessage(null);
        for (Throwable thrown : List.of(new ClassCastException("mine"), new StackOverflowError())) {
            assertThat(host.shown(thrown))
                    .isExactlyInstanceOf(IllegalStateException.class)
                    .hasMessage("the call threw an exception")
                    .hasNoCause();
        }
    }

    @Test
    void theTimersOfAnotherLabAreRenamedToo() {
        BroadcastProtocol member = Disguise.of(
                BroadcastProtocol.class,
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {BroadcastProtocol.class},
                        (self, call, arguments) -> arguments[0] instanceof Bytes || arguments[0].equals("wait")
                                ? List.of(new BroadcastAction.ScheduleTimer("wait", Duration.ZERO))
                                : List.of()),
                new SplittableRandom(1));
        String shown = ((TimerRequest) member.broadcast(Bytes.of()).get(0)).name();

        assertThat(shown).doesNotContain("wait");
        assertThat(member.handleTimer(shown)).hasSize(1);
        assertThat(member.handleTimer("wait")).isEmpty();
    }

    @Test
    void aListOfAnythingButActionsKeepsItsOrder() {
        List<Member> view = new ArrayList<>();

        assertThat(disguised((member, call, arguments) -> view, 1).allMembers()).isSameAs(view);
    }

    @Test
    void randomNumbersFollowFromTheSecretAndFromThoseOfTheTest() throws Throwable {
        assertThat(firstNumber(1, 7))
                .isEqualTo(firstNumber(1, 7))
                .isNotIn(firstNumber(2, 7), firstNumber(1, 8), new SplittableRandom(7).nextLong());
    }

    private static long firstNumber(long secret, long seed) throws Throwable {
        Contract contract = new Contract(LongSupplier.class, List.of(RandomGenerator.class), null);
        Object member = new DisguisingWrapper(() -> secret)
                .create(contract, arguments -> (LongSupplier) ((RandomGenerator) arguments[0])::nextLong, new Object[] {
                    new SplittableRandom(seed)
                });
        return ((LongSupplier) member).getAsLong();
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
