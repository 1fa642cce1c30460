package gossipkit.tests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ContrastTest {

    private static List<String> texts(Object expected, Object found) {
        RuleBroken broken = Contrast.broken("X1", "it", expected, found);
        return List.of(broken.expected(), broken.found());
    }

    @Test
    void emptyTextsAndSpacesAreVisible() {
        assertThat(texts(Set.of(""), Set.of())).containsExactly("it: [\"\"]", "[]");
        assertThat(texts(Map.of("b ", 1), Map.of("b", 1))).containsExactly("it: {\"b \"=1}", "{b=1}");
    }

    @Test
    void valuesThatPrintAlikeShowTheirTypes() {
        assertThat(texts(1L, 1)).containsExactly("it: 1 (Long)", "1 (Integer)");
    }

    @Test
    void ofLargeCollectionsOnlyTheDifferenceIsPrinted() {
        List<Integer> all = IntStream.range(0, 300).boxed().toList();

        assertThat(texts(all, all.subList(0, 299)))
                .containsExactly("it: [299] and the 299 that both have", "[] and the 299 that both have");
    }

    @Test
    void aLongListInAnotherOrderShowsTheFirstPlaceThatDiffers() {
        List<Integer> all = IntStream.range(0, 300).boxed().toList();
        List<Integer> swapped = new ArrayList<>(all);
        Collections.swap(swapped, 200, 250);

        assertThat(texts(all, swapped)).containsExactly("it: 200 at index 200", "250 at index 200");
    }
}
