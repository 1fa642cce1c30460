package gossipkit.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The kit's own diffs: each can be read, and fits the reference as it is today. */
class KitCatalogueTest {

    private static final KitFolder KIT = new KitFolder(Path.of(".."));

    @Test
    void listsEveryDiffOfEachLab() throws IOException {
        for (MutantCatalogue catalogue : MutantCatalogue.ofKit()) {
            Lab lab = catalogue.lab();
            assertThat(catalogue.diffs())
                    .isNotEmpty()
                    .hasSameSizeAs(MutantCatalogue.in(KIT.diffs(lab), lab).diffs());
        }
    }

    @TestFactory
    Stream<DynamicTest> fitsTheReference() {
        return new KitMutants().list().stream().map(mutant -> DynamicTest.dynamicTest(mutant.id(), () -> fits(mutant)));
    }

    private static void fits(KnownMutant mutant) {
        assertThatCode(() -> new KitMutants().sources(mutant, KIT.solution(mutant.lab())))
                .doesNotThrowAnyException();
    }
}
