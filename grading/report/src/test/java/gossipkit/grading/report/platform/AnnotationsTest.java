package gossipkit.grading.report.platform;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.fixtures.Messages;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.GradeReport;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AnnotationsTest {

    @Test
    void eachCompileErrorIsAtItsLineOfTheRepository() {
        GradeReport report = Reports.ungraded(Verdict.NOT_COMPILED, """
                Ring.java:7: bad operand types for '%'
                    Ring.java:9: quoted code
                Gone.java:2: ';' expected""");

        assertThat(new Annotations(report, List.of("a,b/Ring.java", "a,b/OuterRing.java")).text())
                .isEqualTo("""
                ::error file=a%2Cb/Ring.java,line=7,title=swim%3A not graded%3A it does not compile::bad operand types for '%25'
                ::error title=swim%3A not graded%3A it does not compile::';' expected
                """);
    }

    @Test
    void anExceptionIsAtTheLineThatThrew() {
        Failure thrown = Failure.thrown("it threw", Optional.empty(), Optional.of(new Failure.Place("Ring.java", 12)));
        GradeReport report = Reports.graded(Messages.of(Optional.empty(), thrown));

        assertThat(new Annotations(report, List.of("src/Ring.java")).text())
                .startsWith("::error file=src/Ring.java,line=12,");
    }

    @Test
    void whatASubmissionSaysStaysInOneAnnotation() {
        for (GradeReport report :
                List.of(Reports.graded(Reports.HOSTILE), Reports.ungraded(Verdict.FORBIDDEN, Reports.HOSTILE))) {
            assertThat(new Annotations(report, List.of()).text())
                    .startsWith("::error title=swim")
                    .hasLineCount(1);
        }
    }

    @Test
    void correctCodeHasNone() {
        assertThat(new Annotations(Reports.passed(), List.of()).text()).isEmpty();
    }
}
