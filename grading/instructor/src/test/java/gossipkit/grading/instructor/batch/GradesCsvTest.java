package gossipkit.grading.instructor.batch;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.GradeHeader;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Points;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GradesCsvTest {

    private static final String ZEROS =
            String.join(",", Collections.nCopies(Swim.LAB.exercise().items().size(), "0.0"));

    @Test
    void theHeadNamesAllItems() {
        String items = Swim.LAB.exercise().items().stream().map(Item::id).collect(Collectors.joining(","));

        assertThat(new GradesCsv().text(Swim.LAB))
                .isEqualTo("name,score," + items + ",bonus,verdict,folder,passed,reason\r\n");
    }

    @Test
    void aFaultOfTheGraderIsNoZero() {
        String empty = ",".repeat(Swim.LAB.exercise().items().size() + 1);

        assertThat(row("alice", Verdict.GRADER_ERROR))
                .isEqualTo("alice,," + empty + "GRADER_ERROR,folder,false,the grader itself failed: why");
        assertThat(row("alice", Verdict.FORBIDDEN))
                .isEqualTo("alice,0.0," + ZEROS
                        + ",0.0,FORBIDDEN,folder,false,not graded: it uses what the exercise forbids: why");
    }

    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+1", "-1", "@SUM(A1)", "\uff1d1"})
    void noNameIsAFormula(String name) {
        assertThat(row(name, Verdict.GRADED)).startsWith("'" + name + ",");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            quoteCharacter = '~',
            value = {"a,b!\"a,b\"", "say \"hi\"!\"say \"\"hi\"\"\"", "a;b!\"a;b\""})
    void namesAreQuotedWhereTheyMustBe(String name, String cell) {
        assertThat(row(name, Verdict.GRADED)).startsWith(cell);
    }

    @Test
    void aNameIsOneLineWithoutControlCharacters() {
        assertThat(row("\t=1\r\nb\u001b[2J", Verdict.GRADED)).startsWith("'=1 b?[2J,");
    }

    private static String row(String name, Verdict verdict) {
        List<ItemReport> items = Swim.LAB.exercise().items().stream()
                .map(item -> new ItemReport(item, Points.ZERO, List.of()))
                .toList();
        GradeHeader header = new GradeHeader("1.0.0", Swim.LAB, "submission", OptionalLong.of(1), Isolation.NONE);
        GradesCsv csv = new GradesCsv();
        csv.add(name, "folder", new GradeReport(header, verdict, Optional.of("why"), items, ""));
        String text = csv.text(Swim.LAB);
        assertThat(text).endsWith("\r\n");
        return text.substring(text.indexOf("\r\n") + 2, text.length() - 2);
    }
}
