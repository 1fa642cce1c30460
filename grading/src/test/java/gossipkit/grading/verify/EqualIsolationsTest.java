package gossipkit.grading.verify;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.check.CheckCatalogue;
import gossipkit.grading.grade.Grader;
import gossipkit.grading.lab.Swim;
import gossipkit.grading.subject.Subjects;
import gossipkit.grading.subject.Ungradable;
import gossipkit.grading.suite.SuiteSettings;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class EqualIsolationsTest {

    private static final EqualIsolations ISOLATIONS =
            new EqualIsolations(new Subjects(), new Grader(CheckCatalogue.of(Swim.LAB), SuiteSettings.explaining()));

    @AfterAll
    static void close() {
        ISOLATIONS.close();
    }

    @ParameterizedTest
    @CsvSource({
        "exercise, 2",
        "mutant:hands-out-its-own-list, 3",
        "../mutants/variants/swim/all-timers, 4",
        "../mutants/variants/swim/generous, 5"
    })
    @Tag("exhaustive")
    void reportsDoNotDependOnWhereAnHonestSubjectRuns(String subject, long seed) throws Ungradable {
        assertThat(ISOLATIONS.holdFor(subject, seed)).isTrue();
    }
}
