package gossipkit.grading.endtoend.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that were written for a release compile and run in a course. */
@Tag("slow")
@Tag("long")
class OldChecksTest {

    private final Subjects subjects = new Subjects();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource(Release.EACH)
    @Tag("exhaustive")
    @Tag("weekly")
    void itsOwnChecksPassTheReferenceAndFailItsMutants(Release release) throws Exception {
        try (CompiledCourse course = new CompiledCourse(courseWithChecksOf(release))) {
            List<String> passed = new ArrayList<>();
            for (Lab lab : course.labs()) {
                CheckCatalogue checks = course.checks(lab);
                assertThat(failures(checks, "solution:" + lab, checks.checks())).isEmpty();
                assertThat(failures(checks, "solution:" + lab, checks.guarantees()))
                        .isEmpty();
                checks.checks().forEach(check -> passed.add(lab + "/" + check.id()));
            }
            assertThat(passed).containsExactlyInAnyOrderElementsOf(release.lines("checks.txt"));

            for (String line : release.lines("tokens.txt")) {
                String mutant = line.split(" ")[1];
                CheckCatalogue checks = course.checks(subjects.find(mutant).lab());
                CheckInfo killer =
                        checks.check(Token.parse(line.split(" ")[0]).checkId()).orElseThrow();
                assertThat(failures(checks, mutant, List.of(killer))).as(mutant).hasSize(1);
            }
        }
    }

    @Test
    void movesFromNumbersAndClausesByTheirOldNamesStillFindBugs() throws Exception {
        Path root = folder.resolve("course");
        CodeSources.filesIn(new Release("1.1.0").file("course"))
                .forEach((name, file) -> OutputFolder.writeFile(root.resolve(name), TextFile.read(file)));
        Map<String, String> mutants =
                Map.of("swim", "no-indirect-probe", "quorum", "strangers-vote", "seal", "strangers-are-forgers");

        try (CompiledCourse course = new CompiledCourse(root)) {
            for (Map.Entry<String, String> mutant : mutants.entrySet()) {
                CheckCatalogue checks = course.checks(Labs.of(mutant.getKey()));

                assertThat(failures(checks, "solution:" + mutant.getKey(), checks.checks()))
                        .isEmpty();
                assertThat(failures(checks, "mutant:" + mutant.getValue(), checks.checks()))
                        .isNotEmpty()
                        .hasSameSizeAs(checks.checks());
            }
        }
    }

    @Test
    void anErrorBesideAnOldFormIsReportedWithItsOwnLine() {
        Path root = folder.resolve("course");
        OutputFolder.writeFile(root.resolve("checks/seal/Typo.java"), """
                package gossipkit.tests.seal.hidden;
                import gossipkit.tests.seal.harness.Move;
                class Typo {
                    Move copy = new
                            Move(Move.Kind.COPY, 0, 0);
                    int who = copy.whom();
                }
                """);

        assertThatThrownBy(() -> new CompiledCourse(root))
                .hasMessageContainingAll("Typo.java, line 6", "whom")
                .hasMessageNotContaining("errors");
    }

    /** Only the package changes, as it does for any check that an instructor copies into a course. */
    private Path courseWithChecksOf(Release release) throws IOException {
        Path root = release.unpack("sources.zip", "checks/", folder.resolve("course"));
        if (release.equals(Release.FIRST)) {
            KitRun.of("upgrade", root).ending(0);
        }
        for (Path file : CodeSources.filesIn(root).values()) {
            String own = "gossipkit\\.tests\\." + file.getParent().getFileName();
            Files.writeString(file, Files.readString(file).replaceAll(own + "(?=;|\\.[A-Z])", "$0.hidden"));
        }
        return root;
    }

    private List<String> failures(CheckCatalogue catalogue, String subject, List<CheckInfo> checks) throws Ungradable {
        try (LoadedSubject loaded = subjects.load(subject)) {
            return new Suite(catalogue, SuiteSettings.outcomesOnly())
                    .run(loaded, 1, checks, Progress.NONE).checks().stream()
                            .filter(result -> !result.passed())
                            .map(result -> result.check().id() + ": " + result.failure())
                            .toList();
        }
    }
}
