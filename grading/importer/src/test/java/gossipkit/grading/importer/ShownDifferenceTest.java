package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.truth.Truth;
import gossipkit.grading.core.base.WireText;
import gossipkit.grading.core.engine.TestFailure;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.remote.testrunner.TextDifference;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.hamcrest.MatcherAssert;
import org.hamcrest.Matchers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A failed comparison of texts shows where they differ, whichever library made it. */
class ShownDifferenceTest {

    static List<BiConsumer<String, String>> libraries() {
        return List.of(
                (expected, found) -> assertEquals(expected, found, "[roof]"),
                (expected, found) -> assertAll(() -> assertEquals(expected, found, "[roof]")),
                (expected, found) -> org.junit.Assert.assertEquals("[roof]", expected, found),
                (expected, found) -> junit.framework.TestCase.assertEquals("[roof]", expected, found),
                (expected, found) -> assertThat(found).as("roof").isEqualTo(expected),
                (expected, found) -> MatcherAssert.assertThat("[roof]", found, Matchers.is(expected)),
                (expected, found) ->
                        Truth.assertWithMessage("[roof]").that(found).isEqualTo(expected));
    }

    private static String shown(ThrowingCallable assertion) {
        Throwable thrown = catchThrowable(assertion);
        return TestFailure.display(thrown.getMessage(), TextDifference.of(thrown), "")
                .map(Failure.Display::lines)
                .orElse("");
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void whiteSpaceIsVisibleOnlyWhereItDiffers(BiConsumer<String, String> equal) {
        assertThat(shown(() -> equal.accept("a \"b\"\n  /\\ x\n end", "a \"b\"\n/\\ x\n end")))
                .isEqualTo("""
                [roof]
                line 2, column 1: expected a space (\\s) but was '/'
                expected:
                   1 | a "b"
                   2 | \\s\\s/\\ x
                       ^ here
                   3 |  end
                but was:
                   1 | a "b"
                   2 | /\\ x
                       ^ here
                   3 |  end""");
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void anInvisibleDifferenceIsNamed(BiConsumer<String, String> equal) {
        assertThat(shown(() -> equal.accept("a b", "a\tb"))).contains("was a tab", "| a\\tb");
        assertThat(shown(() -> equal.accept("a\nb", "a\r\nb"))).contains("was a carriage return", "| a\\r\n");
        assertThat(shown(() -> equal.accept("a\nb", "a  \nb"))).contains("was a space", "| a\\s\\s\n");
        assertThat(shown(() -> equal.accept("1 m", "1\u00a0m"))).contains("was a non-breaking space");
        assertThat(shown(() -> equal.accept("\n\na", "\n\n"))).contains("line 3, column 1");
        // Truth explains these two itself.
        assertThat(shown(() -> equal.accept("a\n", "a"))).containsAnyOf("| a\\n\n", "missing trailing whitespace");
        assertThat(shown(() -> equal.accept("a\nb", "")))
                .containsAnyOf("was the end of the text", "was an empty string");
    }

    @ParameterizedTest
    @MethodSource("libraries")
    void aLateDifferenceIsShownWithItsSurroundings(BiConsumer<String, String> equal) {
        String start = "the same line of output\n".repeat(1_000) + "x".repeat(500);
        assertThat(shown(() -> equal.accept(start + "1" + start, start + "2" + start)))
                .contains("line 1001, column 501", "xx1the", "xx2the")
                .hasSizeLessThan(1_000);
    }

    @Test
    void shortValuesAndNullKeepTheirMessage() {
        assertThat(shown(() -> assertEquals("cat", "cow"))).isEmpty();
        assertThat(shown(() -> assertEquals(" cat", null))).isEmpty();
        assertThat(shown(() -> assertThat(1).isEqualTo(2))).isEmpty();
    }

    @Test
    void aLenientComparisonKeepsItsLinesAndMarksNothing() {
        assertThat(shown(() -> assertThat("a\n   b").isEqualToIgnoringWhitespace("a c")))
                .contains("a\n   b")
                .doesNotContain("column");
    }

    @Test
    void aCachedFailureOpensWithOrWithoutItsLines() throws Exception {
        Failure plain = Failure.of("a b");
        Failure shown = plain.shownAs(TestFailure.display("a\n b", Optional.empty(), ""))
                .withNote("note");
        String older = WireText.of(plain).replace(",\"display\":null", "");

        assertThat(older).doesNotContain("display");
        assertThat(WireText.read(older, Failure.class)).isEqualTo(plain);
        assertThat(WireText.read(WireText.of(shown), Failure.class).display())
                .contains(new Failure.Display("a b\nnote", "a\n b\nnote"));
    }

    @Test
    void noLineBecomesACommand() {
        String text = "a\n::error::x\n##[group]\u001b[2J\r::error::y";
        for (String lines : List.of(
                shown(() -> assertEquals("a", text, text)),
                shown(() -> assertThat(text).isEmpty()))) {
            assertThat(lines)
                    .contains("error")
                    .doesNotContain("##[", "\u001b", "\r")
                    .doesNotContainPattern("(?m)^\\s*::");
        }
    }
}
