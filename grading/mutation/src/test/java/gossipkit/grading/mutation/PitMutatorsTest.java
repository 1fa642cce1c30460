package gossipkit.grading.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.submission.KitFolder;
import org.junit.jupiter.api.Test;

/** Maven's PIT and the kit's must make the same mutants, or a report could not use the results of either. */
class PitMutatorsTest {

    @Test
    void mavenUsesTheMutatorsOfTheKit() {
        assertThat(KitFolder.find().root().resolve("solution/pom.xml"))
                .content()
                .containsOnlyOnce("<mutators>" + PitMutants.MUTATORS + "</mutators>");
    }
}
