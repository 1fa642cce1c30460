package gossipkit.tests.swim.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.SwimTrace;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class ClusterStateTest {

    private static final int MEMBERS = 5;
    private static final int STATES = MemberState.values().length;
    private static final List<MemberId> IDS = IntStream.range(0, MEMBERS)
            .mapToObj(number -> new MemberId("node" + number))
            .toList();

    private final Belief[][] believed = new Belief[MEMBERS][MEMBERS];
    private final ProcessState[] processes = new ProcessState[MEMBERS];

    @Property
    void countsWhatOneWouldCountByLookingAtAll(
            @ForAll @Size(max = 40) List<@IntRange(max = MEMBERS * MEMBERS * 7 - 1) Integer> changes) {
        ClusterState state = new ClusterState(SwimTrace.names(IDS.toArray(MemberId[]::new)), ProcessState.RUNNING);
        state.follow(new Copy());
        Arrays.fill(processes, ProcessState.RUNNING);
        for (Belief[] row : believed) {
            Arrays.fill(row, Belief.NOTHING);
        }
        for (int change : changes) {
            happen(state, IDS.get(change % MEMBERS), IDS.get(change / MEMBERS % MEMBERS), change / MEMBERS / MEMBERS);
            assertSame(state);
        }
    }

    private static void happen(ClusterState state, MemberId who, MemberId about, int what) {
        if (what < STATES) {
            state.accept(SwimTrace.changed(0, who, about, Optional.empty(), MemberState.values()[what]));
        } else if (what == STATES) {
            state.accept(SwimTrace.called(0, who, "leave()"));
        } else {
            state.accept(SwimTrace.crashed(0, who));
            if (what > STATES + 1) {
                state.accept(SwimTrace.noted(0, Optional.of(who), "restart"));
            }
        }
    }

    /** Whoever follows hears of all that changes. */
    private final class Copy implements ClusterState.Follower {
        @Override
        public void process(long atMillis, int member, ProcessState now) {
            processes[member] = now;
        }

        @Override
        public void belief(long atMillis, int who, int about, Belief now) {
            believed[who][about] = now;
        }
    }

    private void assertSame(ClusterState state) {
        assertThat(state.up()).isEqualTo(up().count());
        assertThat(state.informed())
                .isEqualTo(up().filter(this::isRightAboutAll).count());
        for (int about = 0; about < MEMBERS; about++) {
            int whom = about;
            assertThat(state.process(about)).isEqualTo(processes[about]);
            assertThat(state.wrongAbout(about))
                    .isEqualTo(up().filter(who -> !isRight(who, whom)).count());
            for (Belief belief : Belief.values()) {
                assertThat(state.believers(about, belief))
                        .isEqualTo(up().filter(who -> who != whom && believed[who][whom] == belief)
                                .count());
            }
        }
    }

    private IntStream up() {
        return IntStream.range(0, MEMBERS).filter(who -> processes[who].takesPart());
    }

    private boolean isRightAboutAll(int who) {
        return IntStream.range(0, MEMBERS).allMatch(about -> isRight(who, about));
    }

    private boolean isRight(int who, int about) {
        Belief belief = believed[who][about];
        boolean active = belief == Belief.ALIVE || belief == Belief.SUSPECT;
        return who == about || (processes[about] == ProcessState.RUNNING ? belief == Belief.ALIVE : !active);
    }
}
