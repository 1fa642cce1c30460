package gossipkit.grading.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The kit's own diffs: each can be read, and fits the reference as it is today. */
class KitCatalogueTest {

    private static final KitFolder KIT = new KitFolder(Path.of("../.."));

    @Test
    void listsEveryDiffOfEachLab() {
        assertThat(KitMutants.ofKit().entries())
                .isNotEmpty()
                .isEqualTo(MutantCatalogue.in(KIT.diffs(Labs.flagship()).getParent())
                        .entries());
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
