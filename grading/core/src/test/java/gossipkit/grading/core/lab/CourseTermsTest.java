package gossipkit.grading.core.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CourseTermsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            deadline: 2027-03-01 23:59 CET                                             | 2027-03-01T23:00:00Z
            deadline: 2027-03-01                                                       | 2027-03-02T12:00:00Z
            deadline: 2027-03-01 23:59 UTC, late: {perDay: 10%, maxDays: 3}            | 2027-03-05T00:00:00Z
            deadline: 2027-03-01 23:59 UTC, late: {perDay: 25}                         | 2027-03-05T00:00:00Z
            deadline: 2027-03-01 23:59 UTC, late: {perDay: 10, maxDays: 0, grace: 15m} | 2027-03-02T00:15:00Z
            deadline: 2027-03-27 23:59 CET, late: {perDay: 10, maxDays: 1}             | 2027-03-28T22:00:00Z
            """)
    void aLabIsFinishedWhenNoWorkCanEarnAPoint(String settings, Instant end) {
        CourseTerms terms = CourseLabs.of("versions", settings).terms();

        assertThat(terms.isFinishedAt(end.minusSeconds(1))).isFalse();
        assertThat(terms.isFinishedAt(end)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"passMark: 50", "deadline: 2027-03-01 23:59 UTC, late: {perDay: 0}"})
    void aLabThatAlwaysAcceptsWorkIsNeverFinished(String settings) {
        assertThat(CourseLabs.of("versions", settings).terms().isFinishedAt(Instant.MAX))
                .isFalse();
    }
}
