package gossipkit.grading.core.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertEquals;

import gossipkit.tests.RuleBroken;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class FailedAssertionTest {

    static Stream<Arguments> assertions() {
        return Stream.of(
                reads(
                        () -> assertThat(List.of(1, 2, 3)).as("messages").hasSizeLessThanOrEqualTo(1),
                        "the number of messages to be less than or equal to 1",
                        "3"),
                reads(
                        () -> assertThat(List.of(1, 2, 3)).hasSizeGreaterThan(4),
                        "the number of elements to be greater than 4",
                        "3"),
                reads(() -> assertThat(List.of(1)).as("Acks").hasSize(2), "the number of Acks to be 2", "1"),
                reads(
                        () -> assertThat(4L).as("the incarnation").isGreaterThan(4),
                        "the incarnation to be greater than 4",
                        "4"),
                reads(() -> assertThat("[a] b").as("view[0]").isEqualTo("c"), "view[0] to be \"c\"", "\"[a] b\""),
                reads(() -> assertThat(1).isNotEqualTo(1), "the value not to be equal to 1", "1"),
                reads(() -> assertThat(false).as("isAlive").isTrue(), "isAlive to be true", "false"),
                reads(() -> assertThat(List.of(1)).isEmpty(), "the value to be empty", "[1]"),
                reads(() -> assertThat(List.of()).as("100%").isNotEmpty(), "100% not to be empty", "empty"),
                reads(() -> assertThat(List.of(1)).contains(2), "the value to contain [2]", "[1]"),
                reads(() -> assertThat(Optional.of(1)).contains(2), "the value to contain 2", "Optional[1]"),
                reads(
                        () -> assertThat(List.of()).hasSizeBetween(1, 2),
                        "the number of elements to be between: 1 and 2",
                        "0"),
                reads(
                        () -> {
                            SoftAssertions softly = new SoftAssertions();
                            softly.assertThat(true).isFalse();
                            throw softly.assertionErrorsCollected().get(0);
                        },
                        "the value to be false",
                        "true"),
                reads(() -> assertEquals("deleted@12345", "deleted@1"), "the value to be deleted@12345", "deleted@1"),
                reads(() -> assertEquals("v@20240101", "v@20240102"), "the value to be v@20240101", "v@20240102"),
                reads(() -> assertEquals("ALIVE@1", "DEAD@1"), "the value to be ALIVE@1", "DEAD@1"),
                reads(
                        () -> assertEquals("Node@1 a.LRU@1 [I@1", "Node$1@1 A$$Lambda$2/0x1f@1 LRU@5e0b7c"),
                        "the value to be Node a.LRU [I",
                        "Node$1 A$$Lambda LRU@1"),
                reads(
                        () -> assertThat(List.of(1, 5, 6))
                                .allSatisfy(
                                        size -> assertThat(size).as("a size").isLessThan(2)),
                        "a size to be less than 2",
                        "5"),
                reads(
                        () -> assertThat(List.of(5))
                                .allSatisfy(size -> assertThat(size).isEqualTo(2)),
                        "the value to be 2",
                        "5"),
                reads(() -> assertEquals(1, 2), "the value to be 1", "2"),
                reads(
                        () -> assertThat(1).withFailMessage("two\nPings").isZero(),
                        "that a tick pings once",
                        "two Pings"));
    }

    @ParameterizedTest
    @MethodSource("assertions")
    void aMessageSaysWhatWasExpectedAndFound(ThrowingCallable assertion, String expected, String found) {
        String message = catchThrowable(assertion).getMessage();

        for (String lineEnd : List.of("\n", "\r\n")) {
            RuleBroken broken = FailedAssertion.of("P1.one", "aTickPingsOnce", message.replaceAll("\\R", lineEnd));

            assertThat(List.of(broken.rule(), broken.expected(), broken.found()))
                    .containsExactly("P1", expected, found);
        }
    }

    private static Arguments reads(ThrowingCallable assertion, String expected, String found) {
        return Arguments.of(assertion, expected, found);
    }

    @Test
    void aVeryLongPackageNameDoesNotOverflowTheStack() {
        assertThat(TestFailure.text("gossipkit." + "a.".repeat(9_000), "")).startsWith("a.a.");
    }
}
