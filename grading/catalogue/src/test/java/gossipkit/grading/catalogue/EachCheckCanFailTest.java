package gossipkit.grading.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteResult;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Each scored check of swim that kills no written mutant fails on a model-written bug, which is named after it. */
class EachCheckCanFailTest {

    private static final KitFolder KIT = new KitFolder(Path.of("../.."));
    private static final Lab LAB = Labs.of("swim");
    private static final CheckCatalogue CHECKS = CheckCatalogue.of(LAB);
    private static final Path FOLDER = Path.of("src/test/resources/plausible");
    private static final KitMutants BUGS = new KitMutants(() -> MutantCatalogue.in(FOLDER));

    @Test
    void aCheckThatKillsNoMutantHasABug() throws IOException {
        String failures = Files.readString(KIT.failures(LAB));
        List<String> withoutKill = CHECKS.checks().stream()
                .map(CheckInfo::id)
                .filter(id -> !failures.contains('"' + id + '"'))
                .toList();

        assertThat(BUGS.list())
                .map(EachCheckCanFailTest::checkOf)
                .as("the checks with a bug in %s", FOLDER)
                .containsAll(withoutKill);
    }

    @TestFactory
    @Tag("weekly")
    Stream<DynamicTest> eachBugFailsItsCheck() {
        return BUGS.list().stream().map(bug -> DynamicTest.dynamicTest(bug.id(), () -> assertCaught(bug)));
    }

    private static void assertCaught(KnownMutant bug) throws IOException, Ungradable {
        CheckInfo check = CHECKS.check(checkOf(bug)).orElseThrow();
        SubjectSources sources = new SubjectSources(bug.id(), LAB, BUGS.sources(bug, KIT.solution(LAB)));
        try (LoadedSubject subject = new Subjects(KIT).load(sources)) {
            SuiteResult result =
                    new Suite(CHECKS, SuiteSettings.outcomesOnly()).run(subject, 1, List.of(check), Progress.NONE);

            assertThat(result.checks())
                    .map(CheckResult::outcome)
                    .as(bug.title())
                    .containsExactly(Outcome.FAILED);
        }
    }

    private static String checkOf(KnownMutant bug) {
        return bug.declared() + "." + bug.id();
    }
}
