package gossipkit.grading.core.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeadlineTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            11:59 PM                           | 23:59
            5:00pm America/New_York            | 17:00 America/New_York
            9:30 a.m. PT                       | 09:30 PT
            12:00 PM                           | 12:00
            12:01 AM                           | 00:01
            23:59 PM                           | 23:59
            9:00 America/Lima                  | 09:00 America/Lima
            9:00 Paris                         | 09:00 Paris
            9:00 MESZ                          | 09:00 MESZ
            11:59 AoE                          | 11:59 AoE
            12:00 noon                         | 12:00 noon
            18:00 Ortszeit                     | 18:00 Ortszeit
            08:00:00.000Z                      | 08:00 UTC
            """)
    void aTimeIsReadAndItsPrintedFormMeansTheSame(String written, String printed) {
        assertThat(at(written)).hasToString("2027-07-01 " + printed).isEqualTo(at(printed));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            12:00 AM                           | the start or the end
            12:00 midnight                     | no time zone
            1:00 nachmittags                   | no time zone
            8:00 abends                        | no time zone
            11:59 PM-ET                        | no time zone
            13:00 AM                           | a time that exists
            23:59 CET or later                 | must look like
            """)
    void aTimeThatCouldBeMisreadIsRefused(String written, String cause) {
        assertThatThrownBy(() -> at(written)).hasMessageContaining(cause);
    }

    @Test
    void theExplanationHasTheLastMinuteAndTheOffsetOfThatDay() {
        assertThat(at("5:00 PM CET").explained()).isEqualTo("2027-07-01 17:00 CET (24-hour clock, UTC+02:00)");
        assertThat(Deadline.parse("2027-07-01", UsageError::new).explained()).contains("23:59", "your platform's time");
    }

    private static Deadline at(String time) {
        return Deadline.parse("2027-07-01 " + time, UsageError::new);
    }
}
