package gossipkit.grading.remote.sequence;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.host.Printed;
import gossipkit.grading.remote.sequence.SequenceComparison.Result;
import gossipkit.grading.remote.sequence.Term.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plays calls on classes of the JDK, whose answers its documentation gives. */
class SequencePlayerTest {
    private static final Term NEW_LIST = call(Kind.NEW, ArrayList.class, "<init>()V");
    private final Printed printed = Printed.install();
    private final SequencePlayer player = new SequencePlayer(
            new MemberLookup(getClass().getClassLoader()),
            false,
            new PlaySettings(1_000, false, List.of(), 0, List.of()),
            printed,
            String::valueOf);

    @AfterEach
    void restoreOutput() {
        printed.uninstall();
    }

    @Test
    void laterCallsUseTheObjectsOfEarlierOnes() {
        observe(0, NEW_LIST);
        observe(1, onList(0, "add(Ljava/lang/Object;)Z", LiteralTerms.of("a")));

        assertThat(player.compare(new Statement(2, onList(0, "size()I"), LiteralTerms.of(0)), false))
                .isEqualTo(new SequenceComparison(Result.DIFFERENT, 2, "returns 1"));
    }

    @Test
    void theRecordedOverloadIsCalled() {
        observe(0, NEW_LIST);
        observe(1, onList(0, "add(Ljava/lang/Object;)Z", LiteralTerms.of(7)));

        assertThat(observe(2, onList(0, "remove(Ljava/lang/Object;)Z", LiteralTerms.of(0)))
                        .result())
                .isEqualTo(LiteralTerms.of(false));
        assertThat(observe(3, onList(0, "remove(I)Ljava/lang/Object;", LiteralTerms.of(0)))
                        .result())
                .isEqualTo(LiteralTerms.of(7));
    }

    @ParameterizedTest
    @CsvSource({
        "x, NumberFormatException, SAME",
        "x, IllegalArgumentException, SAME",
        "x, IllegalStateException, DIFFERENT",
        "1, NumberFormatException, DIFFERENT"
    })
    void anExceptionIsJudgedAsByAssertThrows(String text, String expected, Result result) {
        Term parse = call(Kind.STATIC_CALL, Integer.class, "parseInt(Ljava/lang/String;)I", LiteralTerms.of(text));

        assertThat(compare(parse, Term.of(Kind.THROWN, "java.lang." + expected)))
                .isEqualTo(result);
    }

    @Test
    void otherDeclarationsAreNoDifference() {
        observe(0, NEW_LIST);

        assertThat(compare(onList(0, "length()I"), LiteralTerms.of(0))).isEqualTo(Result.UNKNOWN);
        assertThat(compare(onList(0, "toArray()Ljava/util/List;"), Term.of(Kind.LIST, "")))
                .isEqualTo(Result.UNKNOWN);
    }

    @Test
    void aVoidMethodIsObservedThroughItsArgument() {
        Term numbers = Term.of(Kind.ARRAY, "int").with(List.of(LiteralTerms.of(2), LiteralTerms.of(1)));

        Statement sorted = observe(0, call(Kind.STATIC_CALL, Arrays.class, "sort([I)V", numbers));

        assertThat(sorted.arguments().get(0).parts()).map(Term::text).containsExactly("1", "2");
    }

    @Test
    void normalisingRenumbersAndDropsAllThatNeedsAMissingObject() {
        Sequence gaps = new Sequence(List.of(
                new Statement(4, onList(3, "clone()Ljava/lang/Object;"), Term.ANY),
                new Statement(5, NEW_LIST, Term.ANY),
                new Statement(6, onList(4, "clear()V"), Term.ANY),
                new Statement(7, onList(5, "size()I"), Term.ANY)));

        assertThat(gaps.normalised().calls()).containsExactly(NEW_LIST, onList(0, "size()I"));
    }

    @Test
    void aRecordedCallPlaysWithTheArgumentThatItBeganWith() {
        SequenceRecorder recorder = new SequenceRecorder();
        int[] numbers = {2, 1};
        Term begun = recorder.begin(Arrays.class, "toString", "([I)Ljava/lang/String;", new Object[] {numbers})
                .orElseThrow();
        numbers[0] = 9;
        recorder.returned(begun, "");
        recorder.endCase("test");
        recorder.endCase("test without calls");

        assertThat(recorder.sequences())
                .map(one -> observe(0, one.last().call()).result().text())
                .containsExactly("[2, 1]");
    }

    @Test
    void onlyOutputThatIsAssertedHasALimit() throws IOException {
        OutputLimit limit = new OutputLimit();
        byte[] flood = new byte[Limits.PRINTED_BYTES + 1];

        limit.begin(new Statement(0, NEW_LIST, Term.ANY, LiteralTerms.of("short"), List.of()));
        limit.write(flood);
        assertThat(limit.end()).isTrue();

        limit.begin(new Statement(0, NEW_LIST, Term.ANY));
        limit.write(flood);
        assertThat(limit.end()).isFalse();
    }

    private Statement observe(int id, Term call) {
        return player.observe(new Statement(id, call, Term.ANY)).orElseThrow();
    }

    private Result compare(Term call, Term expected) {
        return player.compare(new Statement(1, call, expected), false).result();
    }

    private static Term onList(int id, String method, Term... arguments) {
        Term list = Term.variable(id, ArrayList.class.getName());
        return call(Kind.CALL, ArrayList.class, method)
                .with(Stream.concat(Stream.of(list), Stream.of(arguments)).toList());
    }

    private static Term call(Kind kind, Class<?> owner, String member, Term... parts) {
        return new Term(kind, owner.getName(), member, List.of(parts));
    }
}
