package gossipkit.grading.instructor.cohort;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SourceSimilarityTest {

    private final Random random = new Random(1);
    private final Classes cohort = new Classes();

    @Test
    void sharedScaffoldingListsNobodyAndHidesNoCopy() {
        String scaffolding = code(300);
        String copied = scaffolding + code(100);
        IntStream.range(0, 8).forEach(index -> cohort.withSource("honest" + index, scaffolding + code(10)));

        ClassReport report = cohort.withSource("ada", copied)
                .withSource("bob", copied + code(2))
                .comparedWith("the reference", scaffolding)
                .report();

        assertThat(report.alike()).extracting(AlikeSources::submissions).containsExactly(List.of("ada", "bob"));
        assertThat(ClassPage.of(report)).contains("Too short to compare without these: 8 of 10.");
    }

    @Test
    void theSameTextIsListedEvenIfMostOfItIsScaffolding() {
        String scaffolding = code(300);
        String copied = scaffolding + code(20);
        IntStream.range(0, 8).forEach(index -> cohort.withSource("honest" + index, scaffolding + code(20)));

        assertThat(cohort.withSource("ada", copied)
                        .withSource("bob", copied)
                        .report()
                        .alike())
                .containsExactly(new AlikeSources(List.of("ada", "bob"), List.of(), true, 100));
    }

    @Test
    void aLongSolutionThatEverybodyHasCopiedAndEditedIsListed() {
        String leaked = code(1_000);
        IntStream.range(0, 8).forEach(index -> cohort.withSource("copy" + index, leaked + code(10)));

        assertThat(cohort.report().alike())
                .flatExtracting(AlikeSources::submissions)
                .hasSize(8);
    }

    @Test
    void aShortSolutionThatEverybodyHasRenamedIsListed() {
        String leaked = code(150);
        IntStream.range(0, 8).forEach(index -> cohort.withSource("copy" + index, leaked.replace("x", "y" + index)));

        assertThat(cohort.report().alike())
                .flatExtracting(AlikeSources::submissions)
                .hasSize(8);
    }

    private String code(int operations) {
        String operators = "+-*%&|^<";
        return random.ints(operations, 0, operators.length())
                .mapToObj(index -> "x " + operators.charAt(index) + " ")
                .collect(Collectors.joining());
    }
}
