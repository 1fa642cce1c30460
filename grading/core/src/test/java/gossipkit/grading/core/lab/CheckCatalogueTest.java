package gossipkit.grading.core.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.fixtures.Swim;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CheckCatalogueTest {

    @Test
    void theEssentialCheckOfAnItemComesFirst() {
        for (Item item : Swim.LAB.items()) {
            assertThat(CheckCatalogue.of(Swim.LAB).of(item))
                    .first()
                    .satisfies(check -> assertThat(check.essential()).isTrue());
        }
    }

    @Test
    void aKitWithoutTheChecksOfAnItemGradesNobody() {
        Lab lab = new Lab(
                "nowhere",
                1,
                "A lab whose checks are lost",
                Swim.LAB.hours(),
                Swim.LAB.passMark(),
                Swim.LAB.exercise(),
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                List.of(),
                List.of(),
                Set.of(),
                Map.of(),
                Map.of(),
                Optional.empty(),
                CourseTerms.NONE,
                JavaRelease.DEFAULT);
        assertThatThrownBy(() -> CheckCatalogue.of(lab))
                .isInstanceOf(GraderFault.class)
                .hasMessage("the kit is damaged: no check for task bootstrap of the lab nowhere");
    }

    @Test
    void theBonusComesLast() {
        CheckCatalogue kit = CheckCatalogue.of(Swim.LAB);

        assertThat(kit.checks())
                .startsWith(kit.base().get(0))
                .endsWith(kit.bonus().get(kit.bonus().size() - 1));
        assertThat(kit.base().size() + kit.bonus().size())
                .isEqualTo(kit.checks().size());
    }
}
