package gossipkit.grading.core.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.engine.PrintedOutput;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Sources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.grading.remote.host.Limits;
import gossipkit.net.Address;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MembershipProtocol;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** To its caller, a member in another process is like one in its own. */
@Tag("ci")
class RemoteMemberTest {

    private static final String TICK = "public List<GossipAction> tick() {\n        return List.of();";
    private static final IsolatedSubjects SUBJECTS = IsolatedSubjects.start();

    @AfterAll
    static void close() {
        SUBJECTS.close();
    }

    private static LoadedSubject reference() throws Ungradable {
        return SUBJECTS.load(new Subjects().find("solution"));
    }

    private static LoadedSubject ticking(String body) throws Ungradable {
        return SUBJECTS.load(
                Sources.subject(Sources.doNothingBut("public List<GossipAction> tick() {\n        " + body, TICK)));
    }

    static MembershipProtocol member(LoadedSubject subject) {
        return subject.instances()
                .makeAs(
                        MembershipProtocol.class,
                        new MemberId("node1"),
                        new Address("10.0.0.1", 7946),
                        GossipConfig.defaults(),
                        new SplittableRandom(1),
                        InstantSource.fixed(Instant.EPOCH));
    }

    @Test
    void itReturnsAndRefusesWhatTheSubjectDoes() throws Ungradable {
        try (LoadedSubject there = reference()) {
            MembershipProtocol here = member(new Subjects().load("solution"));
            MembershipProtocol remote = member(there);
            assertThat(remote.updateMetadata("role", "leader")).isEqualTo(here.updateMetadata("role", "leader"));
            assertThat(remote.allMembers()).isEqualTo(here.allMembers()).hasSize(1);
            assertThat(remote.metadata(new MemberId("node1"))).isEqualTo(here.metadata(new MemberId("node1")));
            assertThat(remote.metadata(new MemberId("nobody"))).isEmpty();
            assertThat(remote.isAlive(new MemberId("node1"))).isTrue();
            assertThat(remote.clusterSize()).isEqualTo(1);
            assertThat(remote.leave()).isEqualTo(here.leave());
            assertThat(remote.aliveMembers()).isEmpty();

            MembershipProtocol member = member(there);
            assertThatThrownBy(() -> member.handleTimer(null)).isExactlyInstanceOf(NullPointerException.class);
            assertThatThrownBy(() -> member.bootstrap(java.util.Arrays.asList((Address) null)))
                    .isExactlyInstanceOf(NullPointerException.class);
        }
    }

    @Test
    void whatItThrowsComesWithItsClassMessageAndLine() throws Ungradable {
        try (LoadedSubject there = ticking("throw new IllegalStateException(\"lost\");")) {
            assertThatThrownBy(() -> member(there).tick())
                    .isExactlyInstanceOf(IllegalStateException.class)
                    .hasMessage("lost")
                    .satisfies(thrown ->
                            assertThat(thrown.getStackTrace()[0].getFileName()).isEqualTo("GossipProtocol.java"));
        }
    }

    @Test
    void aListThatIsHandedOutIsTheSubjectsOwn() throws Ungradable {
        String members = "    private final List<Member> all = new java.util.ArrayList<>();\n";
        String text = Sources.doNothingAnd(members)
                .replace(TICK, "public List<GossipAction> tick() {\n        all.add(me()); return List.of();")
                .replaceFirst(
                        "(?s)(public List<Member> allMembers\\(\\) \\{).*?\\}",
                        "$1 return all; } private Member me() { return new Member(new MemberId(\"x\"), "
                                + "gossipkit.swim.MemberState.ALIVE, 0, new Address(\"h\", 1), java.util.Map.of(), "
                                + "java.time.Instant.EPOCH); }");
        try (LoadedSubject there = SUBJECTS.load(Sources.subject(text))) {
            MembershipProtocol member = member(there);
            List<Member> handedOut = member.allMembers();
            assertThat(handedOut).isEmpty();
            member.tick();
            assertThat(handedOut).hasSize(1);
            handedOut.clear();
            assertThat(member.allMembers()).isEmpty();
        }
    }

    @Test
    void whatItPrintsIsTheSubjectsOwnWordsAndNoFrame() throws Ungradable {
        try (LoadedSubject there = ticking("System.out.print(\"hello\"); return List.of();");
                PrintedOutput printed = new PrintedOutput()) {
            assertThat(member(there).tick()).isEmpty();
            assertThat(printed.text()).isEqualTo("hello");
        }
    }

    @Test
    void nullThatIsReturnedArrivesAsNull() throws Ungradable {
        try (LoadedSubject nothing = ticking("return null;");
                LoadedSubject holdsNull = ticking("return java.util.Arrays.asList((GossipAction) null);")) {
            assertThat(member(nothing).tick()).isNull();
            List<GossipAction> actions = member(holdsNull).tick();
            assertThat(actions).containsExactly((GossipAction) null);
        }
    }

    @Test
    void aCallThatDoesNotReturnIsNamedWithItsLine() throws Ungradable {
        try (LoadedSubject there =
                ticking("while (clock() >= 0) { }\n        return List.of(); } " + "private int clock() { return 1;")) {
            MembershipProtocol member = member(there);
            assertThatThrownBy(member::tick)
                    .isInstanceOf(EndlessCall.class)
                    .hasMessageMatching(
                            "tick\\(\\) of node1 took more than 10,000,000 steps and was stopped in the loop at GossipProtocol\\.java:\\d+"
                                    + ": it is too slow, or it never ends");
            assertThatThrownBy(member::tick).isInstanceOf(EndlessCall.class);
            assertThat(member(there).leave()).isEmpty();
        }
    }

    @Test
    void anEndlessLoopCostsAllItsStepsOnlyOnceAndItsMembersStayRepeatable() throws Ungradable {
        try (LoadedSubject there = ticking("while (true) { for (int i = 0; i < 2; i++) { leave(); } }")) {
            assertThatThrownBy(member(there)::tick).hasMessageContaining("steps and was stopped");
            for (int later = 0; later < 5; later++) {
                assertThatThrownBy(member(there)::tick).hasMessageContaining("stopped early in the loop at");
            }

            assertThat(there.budget().stepsOfTask()).isLessThan(Limits.STEPS_OF_CALL * 11 / 10);
            assertThat(there.instances().findNondeterminism()).isEmpty();
        }
    }

    /** In the first call, the inner loop never ends, or is merely too slow. In the second it makes a million rounds. */
    @ParameterizedTest
    @ValueSource(strings = {"Long.MAX_VALUE", "15_000"})
    void aLoopThatHasUsedUpItsStepsMayStillBeEnteredOften(String firstSize) throws Ungradable {
        try (LoadedSubject there = ticking("long n = size; size = 1_000; for (long i = 0; i < n; i++) {"
                + " for (long j = 0; j < n; j++) { } } return List.of(); } long size; { size = " + firstSize + ";")) {
            MembershipProtocol member = member(there);

            assertThatThrownBy(member::tick).isInstanceOf(EndlessCall.class);
            assertThat(member.tick()).isEmpty();
        }
    }

    @Test
    void whereTheStackEndsDoesNotMakeAMemberLookUnrepeatable() throws Ungradable {
        String circle = IntStream.range(0, 13)
                .mapToObj(n -> "} List<GossipAction> m" + n + "() { return m" + (n + 1) % 13 + "();")
                .collect(Collectors.joining("\n"));
        try (LoadedSubject there = ticking("return m0();" + circle)) {
            // The first member has the JVM compile the methods, so the second gets deeper than when it runs again.
            for (MembershipProtocol member : List.of(member(there), member(there))) {
                for (int call = 0; call < 20; call++) {
                    assertThatThrownBy(member::tick).isInstanceOf(StackOverflowError.class);
                }
            }

            assertThat(there.instances().findNondeterminism()).isEmpty();
        }
    }
}
