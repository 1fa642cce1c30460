package gossipkit.grading.gradebook.reading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SpreadsheetDateTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3/14/27 5:00:00 PM                 | 2027-03-14 17:00
            14/03/2027 17:00                   | 2027-03-14 17:00
            3/3/2027                           | 2027-03-03
            04.03.27                           | 2027-03-04
            2027/3/4 9:00                      | 2027-03-04 09:00
            2027-03-04T09:00                   | 2027-03-04 09:00
            4-Mar-27                           | 2027-03-04
            March 4, 2027                      | 2027-03-04
            Thursday, March 4th, 2027          | 2027-03-04
            Donnerstag, 4. März 2027, 12:00    | 2027-03-04 12:00
            """)
    void anUnambiguousDateIsRead(String cell, String meant) {
        assertThat(SpreadsheetDate.parse(cell, UsageError::new)).hasToString(meant);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "03/04/2027",
                "12/03/2027",
                "03/12/2027",
                "03-04-27 12:00",
                "46450",
                "4-Mar",
                "31.02.2027",
                "4 Jui 2027",
                "14/3/27 or so"
            })
    void anyOtherIsRefused(String cell) {
        assertThatThrownBy(() -> SpreadsheetDate.parse(cell, UsageError::new)).isInstanceOf(UsageError.class);
    }
}
