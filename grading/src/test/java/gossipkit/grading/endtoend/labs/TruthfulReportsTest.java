package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.endtoend.subjects.PitMutants;
import gossipkit.grading.endtoend.subjects.WeeklySample;
import gossipkit.grading.mutation.Contradictions;
import gossipkit.grading.mutation.CourseLab;
import gossipkit.grading.mutation.expectations.Expectations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * No report has {@link Contradictions} or untrue {@link Expectations}. {@code FailureRecordsOfKitTest} reads those of
 * some written mutants. {@code -Dlab=LAB} chooses a lab, and all of its mutants in place of one in eight.
 */
@Tag("weekly")
class TruthfulReportsTest {

    private final Subjects subjects = new Subjects();

    /** Nobody chose these mistakes, so no check was written with them in mind. */
    @Test
    void ofTheMutantsThatPitMakesOfAVariant() throws Ungradable {
        Lab lab = Checkout.chosenLabsOr("sets").findFirst().orElseThrow();
        CompiledSubject variant =
                subjects.compile(new CourseLab(subjects.kit(), lab).solutions().get(1));

        List<CompiledSubject> mistakes =
                WeeklySample.oneIn(8, PitMutants.of(variant).stream(), "lab").toList();

        assertThat(contradictions(lab, mistakes)).isEmpty();
    }

    private List<String> contradictions(Lab lab, List<CompiledSubject> mistakes) throws Ungradable {
        assertThat(mistakes).isNotEmpty();
        Grader grader = new Grader(CheckCatalogue.of(lab), SuiteSettings.explaining());
        Expectations expectations = new Expectations(lab, subjects);
        List<String> found = new ArrayList<>();
        for (CompiledSubject mistake : mistakes) {
            LoadedSubject subject = subjects.load(mistake);
            GradeReport report = grader.grade(subject, 1, Optional.empty());
            found.addAll(Contradictions.in(report));
            found.addAll(expectations.untrueIn(report, subject));
        }
        return found;
    }
}
