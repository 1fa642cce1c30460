package gossipkit.grading.endtoend.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.endtoend.fairness.swim.Choice;
import gossipkit.grading.endtoend.subjects.EditedReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Correct submissions of many designs lose nothing. {@code -Dlab=LAB} and {@code -Ddesigns=REGEX} choose among them. */
@Tag("weekly")
class CorrectDesignsTest {

    private static final Path RESOURCES = Path.of("src/test/resources");
    private static final Pattern CHOSEN = Pattern.compile(System.getProperty("designs", ""));
    private static final Subjects SUBJECTS = new Subjects();
    private static final long SEED = 1;

    static Stream<Named<SubjectSources>> designs() throws IOException, Ungradable {
        List<Named<SubjectSources>> designs = new ArrayList<>();
        for (Lab lab : Checkout.chosenLabs().toList()) {
            for (Path corpus : List.of(RESOURCES.resolve("correct"), Checkout.path("mutants/variants"))) {
                for (Path folder : entries(corpus, lab)) {
                    designs.add(Named.of(lab + "/" + folder.getFileName(), SUBJECTS.find(folder)));
                }
            }
            for (Path edit : entries(RESOURCES.resolve("allowed-edits"), lab)) {
                designs.add(
                        Named.of(lab + "/" + edit.getFileName(), EditedReference.with("edited", lab, List.of(edit))));
            }
            if (lab.equals(Swim.LAB)) {
                Map<Choice, String> design = Map.of(Choice.LAST_TASK, "10", Choice.IDLE_TIMERS, "every-10ms");
                designs.add(Named.of("swim/every-10ms", FairnessTest.sources(design)));
            }
        }
        return designs.stream()
                .filter(design -> CHOSEN.matcher(design.getName()).find());
    }

    private static List<Path> entries(Path corpus, Lab lab) {
        Path folder = corpus.resolve(lab.id());
        return Files.isDirectory(folder) ? CourseFolder.entries(folder) : List.of();
    }

    /**
     * Unless a lab is chosen, only those of {@code swim}, which come nearest to the limits. {@code kit verify} grades the
     * others, and {@code AllowedEditsTest} the edits.
     */
    static Stream<Named<SubjectSources>> wholeDesigns() throws IOException, Ungradable {
        List<Lab> labs = Checkout.chosenLabsOr("swim").toList();
        return designs()
                .filter(design -> labs.contains(design.getPayload().lab())
                        && !design.getName().endsWith(".diff"));
    }

    @ParameterizedTest
    @MethodSource("wholeDesigns")
    void passesAllChecksInTheSandbox(SubjectSources design) throws Ungradable {
        try (IsolatedSubjects sandbox = IsolatedSubjects.start();
                LoadedSubject subject = sandbox.load(design)) {
            GradeReport report = new Grader(CheckCatalogue.of(design.lab()), SuiteSettings.outcomesOnly())
                    .grade(subject, SEED, Optional.empty());

            assertThat(report.verdict()).as("%s", report.reason()).isEqualTo(Verdict.GRADED);
            assertThat(report.allFailures())
                    .map(check ->
                            check.id() + ": " + check.message().orElseThrow().text())
                    .isEmpty();
        }
    }
}
