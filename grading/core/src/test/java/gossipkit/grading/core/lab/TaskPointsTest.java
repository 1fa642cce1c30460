package gossipkit.grading.core.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TaskPointsTest {

    /** The lab borrows the name of a built-in one, since the settings of a course look it up. */
    private static Lab withPoints(List<String> points) {
        String items = IntStream.range(0, points.size())
                .mapToObj(task -> "t" + task + ": {category: Core, points: " + points.get(task) + "}")
                .collect(Collectors.joining(", "));
        String card = "{id: sets, title: Own, passMark: 50, exercise: {class: Own, imported: {}, items: {%s}}}";
        return LabCard.read(CardNode.read("lab.yaml", card.formatted(items)), ProjectJar.of(Map.of()));
    }

    private static Lab inCourse(Lab lab, String settings) {
        return CourseSettings.read("course.yaml", settings, List.of("sets"), any -> lab)
                .applyTo(lab);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            70 30 0    | [70, 30, 0]
            12.5 87.50 | [12.5, 87.5]
            90 30      | [75, 25]
            5 5 5      | [33.4, 33.3, 33.3]
            99999 1 0  | [99.9, 0.1, 0]
            """)
    void statedPointsAreScaledToAHundred(String stated, String points) {
        assertThat(withPoints(List.of(stated.split(" "))).items().stream()
                        .map(Item::points)
                        .toList())
                .hasToString(points);
    }

    @ParameterizedTest
    @ValueSource(ints = {101, 104, 120, 1_000})
    void eachOfManyTasksIsWorthSomething(int tasks) {
        Lab lab = withPoints(Collections.nCopies(tasks, "1"));

        assertThat(lab.exercise().points()).isEqualTo("100");
        assertThat(lab.items()).hasSize(tasks).allMatch(Item::hasPoints);
    }

    @Test
    void tooManyTasksAreRefused() {
        assertThatThrownBy(() -> withPoints(Collections.nCopies(1_001, "1")))
                .hasMessageContaining("has 1001 tasks with points, but only 1000");
    }

    @Test
    void aCourseReplacesTheStatedPoints() {
        Lab lab = withPoints(List.of("60", "60"));

        assertThat(inCourse(lab, "labs: {sets: {points: {t0: 40}}}").items())
                .map(item -> item.points().toString())
                .containsExactly("40", "60");
        assertThat(inCourse(lab, "labs: {sets: {points: {}}}").exercise().points())
                .isEqualTo("100");
        assertThatThrownBy(() -> inCourse(lab, "labs: {sets: {points: {t0: 50.5}}}"))
                .hasMessageContaining("add up to 110.5, not to 100: take away 10.5");
    }

    @Test
    void theSettingsOfAHandoutKeepScaledPoints() {
        Lab lab = withPoints(Collections.nCopies(120, "1"));

        assertThat(inCourse(lab, CourseSettings.textFor(List.of(lab))).items()).isEqualTo(lab.items());
    }
}
