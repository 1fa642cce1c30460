package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which cells of the table of --adjust count. The code always scores 80. */
class AdjustmentTablesTest {

    private MarksDesk desk;

    @BeforeEach
    void open(@TempDir Path folder) {
        desk = new MarksDesk(folder);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            points,name,reason~5,Emmy,appeal                  | 85.0
            name,mark,reason~Emmy,0,copied                    | 0.0
            name,mark,reason~Emmy,100,oral                    | 100.0
            Emmy,5,sorted to the top~name,points,reason       | 85.0
            Emmy,appeals,~name,points,reason~Emmy,5,appeal    | 85.0
            name,points,reason~Gone,,~Emmy,5,appeal           | 85.0
            """)
    void aValueCountsWhereverItStands(String table, String mark) {
        assertMark(table, mark);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            points,reason,name,days~5,appeal,Emmy,2           | 85.0
            reason,points,name,days~appeal,5,Emmy,2           | 85.0
            days,name,points,reason~2,Emmy,5,appeal           | 85.0
            name,days~Emmy,2                                  | 60.0
            name,points,reason,days~Emmy,5,appeal,~Emmy,,ill,2 | 65.0
            """)
    void inAnOldFolderAColumnIsANoteOnlyIfTheOldReleaseAcceptedItsLines(String table, String mark) {
        desk.writeRecord("terms/notes.txt", "days\n");

        assertMark(table, mark);
    }

    @Test
    void onlyAnUnknownColumnIsReportedAsIgnored() {
        assertThat(desk.run(80, desk.table("adjust", "name,days,penalty~Emmy,1,5")))
                .contains("\"penalty\" is ignored")
                .containsOnlyOnce("is ignored");
    }

    @Test
    void aPartWithTheNameOfAnotherColumnIsRefused() {
        desk.course("parts: {code: 90, extension: 10}");

        assertThatThrownBy(() -> desk.run(80)).hasMessageContaining("has the name of another column");
    }

    private void assertMark(String table, String mark) {
        desk.run(80, desk.table("adjust", table));

        assertThat(desk.account()).first().asString().startsWith("final mark: " + mark + " of 100");
    }
}
