package gossipkit.grading.instructor.publish;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskTestsTest {

    @Test
    void eachVisibleCheckOfEachLabIsATestWithItsName() {
        for (Lab lab : Labs.all()) {
            String sources = String.join("", TaskTests.of(lab).values());
            for (CheckInfo check : CheckCatalogue.of(lab).base()) {
                assertThat(sources.contains("@DisplayName(\"" + check.id() + "\")"))
                        .as(check.id())
                        .isEqualTo(!check.hidden());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "leave.any-history, anyHistory",
        "sum.adds--two-, addsTwo",
        "sum.to-string, _toString",
        "sum.new, _new",
        "sum.52a06cd5, _52a06cd5",
        "sum.case-1, _case1"
    })
    void aMethodHasTheNameOfItsCheckAsFarAsJavaAllows(String check, String method) {
        assertThat(TaskTests.methodName(check, List.of("case1"))).isEqualTo(method);
    }
}
