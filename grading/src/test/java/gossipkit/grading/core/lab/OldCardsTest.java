package gossipkit.grading.core.lab;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.endtoend.releases.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each {@code lab.yaml} of a release fits the checks of this kit. */
class OldCardsTest {

    @ParameterizedTest
    @MethodSource(Release.EACH_WITH_LABS)
    void eachCheckThatDecidesAGradeExists(Release release, @TempDir Path folder) throws IOException {
        Collection<Path> cards = CodeSources.filesIn(release.unpack("sources.zip", "cards/", folder))
                .values();

        assertThat(cards).isNotEmpty().allSatisfy(card -> {
            Lab lab = LabCard.read(CardNode.read(card.toString(), TextFile.read(card)), ProjectJar.of(Map.of()));
            CheckCatalogue checks = CheckCatalogue.of(lab);

            assertThat(checks.guarantees())
                    .map(CheckInfo::id)
                    .filteredOn(id -> !id.endsWith("-at-scale"))
                    .hasSameElementsAs(
                            lab.guarantees().stream().flatMap(Guarantee::checks).toList());
            assertThat(checks.checks())
                    .map(CheckInfo::id)
                    .containsAll(lab.essential())
                    .containsAll(lab.classicMistakes().stream()
                            .flatMap(mistake -> mistake.checks().stream())
                            .toList());
        });
    }
}
