package gossipkit.grading.instructor.review;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EqualIsolationsTest {

    private static final IsolatedSubjects ISOLATED = IsolatedSubjects.start();
    private static final Verification VERIFICATION =
            new Verification(new Subjects(), List.of(), CheckCatalogue.of(Swim.LAB), 1);

    @AfterAll
    static void close() {
        ISOLATED.close();
    }

    @ParameterizedTest
    @CsvSource({"exercise, 2", "mutant:hands-out-its-own-list, 3"})
    @Tag("weekly")
    void reportsDoNotDependOnWhereAnHonestSubjectRuns(String subject, long seed) throws Ungradable {
        assertThat(VERIFICATION.hasSameReportIn(ISOLATED, new Subjects().find(subject), seed))
                .isTrue();
    }
}
