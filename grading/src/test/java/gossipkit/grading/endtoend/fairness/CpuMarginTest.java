package gossipkit.grading.endtoend.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.endtoend.fairness.swim.Choice;
import gossipkit.grading.endtoend.subjects.EditedReference;
import gossipkit.grading.remote.host.Limits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Correct submissions need less than a third of each CPU limit in the sandbox, so a slow machine gives the same grades.
 * Only their own CPU time counts, not the wall clock. {@code -Dlab=LAB} and {@code -Ddesigns=REGEX} choose among them.
 */
@Tag("exhaustive")
@Tag("weekly")
class CpuMarginTest {

    private static final Path RESOURCES = Path.of("src/test/resources");
    private static final Pattern CHOSEN = Pattern.compile(System.getProperty("designs", ""));
    private static final Subjects SUBJECTS = new Subjects();
    private static final long SEED = 1;

    static Stream<Lab> labs() {
        return Checkout.chosenLabs();
    }

    static Stream<Named<SubjectSources>> designs() throws IOException, Ungradable {
        List<Named<SubjectSources>> designs = new ArrayList<>();
        for (Lab lab : labs().toList()) {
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

    @ParameterizedTest
    @MethodSource("designs")
    @Tag("by-lab")
    void passesWithAThirdOfEachLimit(SubjectSources design) throws Ungradable {
        CheckCatalogue checks = CheckCatalogue.of(design.lab());
        Grader grader = new Grader(checks, SuiteSettings.outcomesOnly());
        try (IsolatedSubjects sandbox = IsolatedSubjects.withCallLimit(Limits.COMPUTING_OF_CALL.dividedBy(3))) {
            // If the whole grade stays within the margin of one task, each task does.
            if (staysInMargin(sandbox.load(design), subject -> grader.grade(subject, SEED, Optional.empty()))) {
                return;
            }
            for (List<CheckInfo> ofTask : byBudget(checks)) {
                assertThat(staysInMargin(sandbox.load(design), subject -> grader.gradeChecks(subject, SEED, ofTask)))
                        .as(
                                "%s meets no limit, and takes at most a third of its CPU time",
                                ofTask.get(0).item())
                        .isTrue();
            }
        }
    }

    private static List<List<CheckInfo>> byBudget(CheckCatalogue checks) {
        return Stream.concat(checks.lab().exercise().items().stream().map(checks::of), Stream.of(checks.guarantees()))
                .toList();
    }

    /** Fails unless all checks pass. It closes the subject, since only then is all of its CPU time known. */
    private static boolean staysInMargin(LoadedSubject subject, Function<LoadedSubject, GradeReport> grade) {
        try (subject) {
            GradeReport report = grade.apply(subject);
            assertThat(report.verdict()).as("%s", report.reason()).isEqualTo(Verdict.GRADED);
            assertThat(report.allFailures())
                    .map(check ->
                            check.id() + ": " + check.message().orElseThrow().text())
                    .isEmpty();
        }
        return subject.budget().shareUsed() < 1;
    }
}
