package gossipkit.grading.gradebook.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.NearestNames;
import gossipkit.grading.gradebook.TestCourse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A table for the whole course stands beside the roster of one section. */
class UnknownRowsTest {

    private static final String ROSTER = """
            Name,ID,Group
            Jon Meier,s1234567,Team 1
            Wei Li,5000,Team 1
            Ada Byron,jsmith,Team 2
            """;

    @TempDir
    private Path folder;

    @Test
    void similarNumbersAreOtherLearnersAndGetOneShortWarning() throws IOException {
        String others = IntStream.range(5001, 5400).mapToObj(id -> id + ",1\n").collect(Collectors.joining());
        TestCourse course = course().late("s1234568,1\njsmith2,1\nTeam 3,1\n5000,2\n" + others);

        assertThat(course.warnings)
                .singleElement()
                .asString()
                .contains("402 lines are ignored", "s1234568; jsmith2; Team 3; 5001; 5002 and 397 more");
        assertThat(course.summary()).contains("2 days late");
    }

    @ParameterizedTest
    @CsvSource({"Jon Maier,Jon Meier", "Ada Byr0n,Ada Byron", "z1234567,s1234567", "jsmiht,jsmith", "Teem 2,Team 2"})
    void aMisspeltNameAmongOtherLearnersStops(String typed, String meant) {
        assertThatThrownBy(() -> course().late("5001,1\n5002,1\n" + typed + ",1"))
                .hasMessageContainingAll("line 3", "did you mean " + meant + "?");
    }

    @Test
    void theOnlyUnknownIdOfATableMayHaveAWrongDigit() {
        assertThatThrownBy(() -> course().late("5000,1\ns1234576,1")).hasMessageContaining("did you mean s1234567?");
    }

    @Test
    void anIdTellsANamesakeOrASimilarNameFromALearnerOfTheRoster() throws IOException {
        TestCourse course = course().late("Name,ID,Days\nWei Li,7000,3\nWei Liu,7001,3\nWei Li,5000,2");

        assertThat(course.warnings).singleElement().asString().contains("2 lines are ignored");
        assertThat(course.summary()).contains("2 days late");
    }

    @Test
    void aLearnerOfAnotherSectionMayHaveNoTeam() throws IOException {
        assertThat(course().groups("name,group\n7000,\n7001,Owls").warnings).hasSize(1);
    }

    @Test
    void theIndexFindsAWordWheneverAComparisonWithItDoes() {
        Random random = new Random(7);
        List<String> words = Stream.generate(() -> random.ints(random.nextInt(10), 'a', 'd')
                        .mapToObj(Character::toString)
                        .collect(Collectors.joining()))
                .limit(400)
                .toList();
        SpellingIndex index = new SpellingIndex(words);

        for (String typed : words) {
            assertThat(index.near(typed))
                    .containsAll(words.stream()
                            .filter(word ->
                                    NearestNames.misspelt(typed, List.of(word)).isPresent())
                            .toList());
        }
        assertThat(index.near("xyzxyz")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Total,,80",
                "TOTAL:,-,80",
                ",Sum,80",
                "Average (2 students),,40",
                "Mittelwert,,40",
                "Moyenne,,40",
                "Total général,,80",
                "Promedio,,40"
            })
    void aRowThatSumsUpIsNoLearner(String row) throws IOException {
        TestCourse course = new TestCourse(folder, "Name,ID,Essay\nAda,1,40\nMean,2,40\n" + row).handIn("ada", "2");

        assertThat(course.summary()).contains("2 learners: 2 passed", "no notices");
        assertThat(course.imported()).endsWith("Mean,2,40,87.5", row + ",");
    }

    private TestCourse course() throws IOException {
        return new TestCourse(folder, ROSTER).handIn("5000");
    }
}
