package gossipkit.exercise.sets;

import static org.assertj.core.api.BDDAssertions.then;
import org.junit.jupiter.api.*;
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class SyncTest extends AbstractReplicaTest {
    @Test @Tag("core") @Tag("merge") void an_element_can_come_back() { a.add("m"); sync(); b.remove("m"); sync(); a.add("m"); sync(); then(b.elements()).containsOnly("m"); }
    @Test @Disabled("not done yet") void restart() {}
}
