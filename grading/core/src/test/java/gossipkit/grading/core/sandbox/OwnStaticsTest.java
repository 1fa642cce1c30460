package gossipkit.grading.core.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Sources;
import gossipkit.swim.GossipAction;
import gossipkit.swim.MembershipProtocol;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each member has its own static fields, and so behaves as if it were the only one. */
class OwnStaticsTest {
    private static final IsolatedSubjects SUBJECTS = IsolatedSubjects.start();

    private static final String STATE = """
            static int count;
            static long wide = 5;
            static final int[] ARRAY = {Early.first++};
            static class Early { static int first = 3; }
            static class Late { static { count += 100; } }
            interface Holder { StringBuilder TEXT = new StringBuilder("a"); }
            static class Base implements Holder { static double half; static boolean flag; }
            static class Heir extends Base { static byte small; }
            static class Broken { static int value = 1 / (count - count); }
            enum Kind {
                PLAIN(1), WITH_BODY(2) { char letter = 'a'; String next() { return "" + letter++; } };
                static final java.util.Set<Kind> SEEN = java.util.EnumSet.of(PLAIN);
                long calls;
                final Kind self = this;
                Kind(long calls) { this.calls = calls; }
                String next() { return "" + calls++; }
            }
            static String broken() {
                try { return "" + Broken.value; } catch (LinkageError e) { return "unusable"; }
            }
            static String use() {
                new Late();
                assert count > 0;
                return List.of(count++, wide *= 3, ARRAY[0]++, Early.first++, Heir.TEXT.append('b'), Heir.half += 0.5,
                        Base.half, Heir.flag ^= true, Heir.small--, Kind.PLAIN.next(), Kind.WITH_BODY.next(),
                        Kind.SEEN.add(Kind.valueOf("WITH_BODY")), Kind.SEEN.iterator().next() == Kind.values()[0],
                        switch (Kind.WITH_BODY) { case PLAIN -> 1; case WITH_BODY -> 2; }, broken(), count++,
                        Kind.PLAIN.self == Kind.PLAIN, Kind.WITH_BODY.self == Kind.WITH_BODY) + "";
            }
            """;

    @AfterAll
    static void close() {
        SUBJECTS.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachMemberSeesWhatItWouldWithAClassLoaderOfItsOwn(boolean isolated) throws Exception {
        Subjects here = new Subjects();
        CompiledSubject compiled = here.compile(Sources.subject(Sources.doNothingAnd(STATE)
                .replaceFirst(
                        "tick\\(\\) \\{\\s+return List.of\\(",
                        "$0new GossipAction.ScheduleTimer(use(), java.time.Duration.ofDays(1))")));
        MembershipProtocol alone = RemoteMemberTest.member(PlainJvm.load(compiled));
        List<List<GossipAction>> expected = List.of(alone.tick(), alone.tick(), alone.tick());
        assertThat(expected).doesNotHaveDuplicates();

        try (LoadedSubject hosted = isolated ? SUBJECTS.load(compiled) : here.load(compiled)) {
            MembershipProtocol first = RemoteMemberTest.member(hosted);
            MembershipProtocol second = RemoteMemberTest.member(hosted);
            for (List<GossipAction> tick : expected) {
                assertThat(first.tick()).isEqualTo(tick);
                assertThat(second.tick()).isEqualTo(tick);
                assertThat(RemoteMemberTest.member(hosted).tick()).isEqualTo(expected.get(0));
            }
        }
    }
}
