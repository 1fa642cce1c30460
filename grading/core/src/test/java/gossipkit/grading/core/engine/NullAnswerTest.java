package gossipkit.grading.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import java.lang.reflect.InvocationHandler;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NullAnswerTest {

    @ParameterizedTest
    @CsvSource({"versions, read", "sets, state", "sets, add"})
    void aClassThatReturnsNullGetsAGrade(String lab, String call) throws Ungradable {
        LoadedSubject reference = new Subjects().load("solution:" + lab);
        Instances returningNull = arguments -> {
            InvocationHandler object = reference.instances().make(arguments);
            return (proxy, method, values) -> {
                Object answer = object.invoke(proxy, method, values);
                return method.getName().equals(call) ? null : answer;
            };
        };
        Grader grader = new Grader(CheckCatalogue.of(reference.lab()), SuiteSettings.outcomesOnly());

        GradeReport report =
                grader.grade(new LoadedSubject("null", reference.lab(), returningNull), 1, Optional.empty());

        assertThat(report.reason()).isEmpty();
        assertThat(report.failures()).isNotEmpty();
    }
}
