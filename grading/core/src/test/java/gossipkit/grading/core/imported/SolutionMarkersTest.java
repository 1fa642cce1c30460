package gossipkit.grading.core.imported;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.imported.SolutionMarkers.Region;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SolutionMarkersTest {

    @ParameterizedTest
    @CsvSource({
        "A.java, // BEGIN STRIP, // END STRIP, true",
        "A.java, /* begin solution */, /* end solution */, true",
        "A.java, // --- SOLUTION_START ---, // --- SOLUTION_END ---, true",
        "A.java, // START SOLUTION: part one, // END SOLUTION, true",
        "A.java, // BEGIN HIDDEN TESTS, // END HIDDEN TESTS, false",
        "A.java, // PRIVATE BEGIN, // PRIVATE END, false",
        "a.txt, ### BEGIN SOLUTION, ### END SOLUTION, true",
        "README.md, <!-- BEGIN SOLUTION -->, <!-- END SOLUTION -->, true"
    })
    void aMarkedPartGoesWithItsLines(String path, String opens, String closes, boolean isSolution) {
        String text = "a\r\n  " + opens + "\r\n  b\r\n  " + closes + "\r\nc";

        assertThat(SolutionMarkers.in(path, text)).containsExactly(new Region(5, text.length() - 3, isSolution, ""));
        assertThat(SolutionMarkers.strip(path, text)).isEqualTo("a\r\nc");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "// STUDENT return 0;\n// BEGIN STRIP\nreturn 7;\n// END STRIP\n",
                "// BEGIN SOLUTION\nreturn 7;\n// STUB: return 0;\n// END SOLUTION\n",
                "// STUB: return 0;\n",
                "//REPOBEE-SANITIZER-START\nf();\n//REPOBEE-SANITIZER-REPLACE-WITH\n// return 0;\n"
                        + "//REPOBEE-SANITIZER-END\n"
            })
    void learnersGetTheStub(String text) {
        assertThat(SolutionMarkers.strip("A.java", text)).isEqualTo("return 0;\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "String s = \"// BEGIN SOLUTION\";",
                "// Write below BEGIN SOLUTION, please.",
                "Write after `<!-- BEGIN SOLUTION -->`.",
                "// Solution starts here\nf();",
                "// BEGIN PRIVATE METHODS\nf();\n// END PRIVATE METHODS",
                "// STUDENT NAME:\n// STUB: not done yet",
                "# Solution file"
            })
    void aMentionIsNoMarker(String text) {
        assertThat(SolutionMarkers.in("A.java", text)).isEmpty();
        assertThat(SolutionMarkers.in("README.md", text)).isEmpty();
    }

    @Test
    void anUnclosedPartEndsWithTheFile() {
        assertThat(SolutionMarkers.strip("A.java", "a\n// BEGIN SOLUTION\nb\n")).isEqualTo("a\n");
    }

    @Test
    void anInnerPartDoesNotCloseTheOuterOne() {
        assertThat(SolutionMarkers.strip(
                        "A.java", "// BEGIN STRIP\n// BEGIN HIDDEN\n// END HIDDEN\nb\n// END STRIP\nc"))
                .isEqualTo("c");
    }

    @Test
    void aFileMarkerCoversTheFile() {
        assertThat(SolutionMarkers.strip("A.java", "package a;\n// SOLUTION FILE\nclass A {}\n"))
                .isEmpty();
    }
}
