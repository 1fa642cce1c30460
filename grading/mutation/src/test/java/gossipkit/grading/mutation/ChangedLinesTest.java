package gossipkit.grading.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.result.Failure.Place;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ChangedLinesTest {

    private static final String REFERENCE = "import a;\none();\ntwo();\nthree();\n}\nfour();";

    @Test
    void aChangedOrAddedLineCountsAlone() {
        assertThat(changed(REFERENCE.replace("two()", "other()"))).containsExactly(3);
        assertThat(changed(REFERENCE.replace("two();", "two();\nmore();"))).containsExactly(4);
    }

    @Test
    void ofADeletionTheRunningLinesOnBothSidesCount() {
        assertThat(changed(REFERENCE.replace("three();\n", ""))).containsExactly(3, 5);
    }

    @Test
    void importsAndCommentsAreNoMistakes() {
        assertThat(changed(REFERENCE.replace("import a;", "import b;\n// why"))).isEmpty();
    }

    private static List<Integer> changed(String mutant) {
        List<String> lines = mutant.lines().toList();
        return ChangedLines.of(
                        Map.of("A.java", REFERENCE),
                        Map.of("A.java", mutant),
                        place -> place.line() > 0
                                && place.line() <= lines.size()
                                && lines.get(place.line() - 1).endsWith("();"))
                .stream()
                .map(Place::line)
                .sorted()
                .toList();
    }
}
