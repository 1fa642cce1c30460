package gossipkit.grading.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Model-written mistakes that only one kind of history shows, so they guard the generators. They stay out of the
 * catalogue: learners' own tests are marked against that, and could hardly find these. {@code -Dseeds=N}
 * sets the number of seeds.
 */
@Tag("weekly")
class CornerMistakesTest {

    private static final KitFolder KIT = new KitFolder(Path.of("../.."));
    private static final Path CORNERS = Path.of("src/test/resources/corners");
    private static final int SEEDS = Integer.getInteger("seeds", 1);

    @TestFactory
    Stream<DynamicTest> isCaughtByItsItemWithEachSeed() {
        MutantCatalogue catalogue = MutantCatalogue.in(CORNERS);
        KitMutants corners = new KitMutants(() -> catalogue);
        return corners.list().stream()
                .map(mutant -> DynamicTest.dynamicTest(mutant.id(), () -> assertCaught(corners, mutant)));
    }

    private static void assertCaught(KitMutants corners, KnownMutant mutant) throws IOException, Ungradable {
        Lab lab = mutant.lab();
        CheckCatalogue checks = CheckCatalogue.of(lab);
        List<CheckInfo> ofItem = checks.of(lab.item(mutant.declared()).orElseThrow());
        LoadedSubject subject = new Subjects(KIT)
                .load(new SubjectSources(mutant.id(), lab, corners.sources(mutant, KIT.solution(lab))));
        Grader grader = new Grader(checks, SuiteSettings.outcomesOnly());

        for (long seed = 1; seed <= SEEDS; seed++) {
            assertThat(grader.firstKiller(subject, seed, ofItem))
                    .as("%s with seed %d", mutant.id(), seed)
                    .isPresent();
        }
    }
}
