package gossipkit.grading.core.submission;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class HangsTest {

    private final Hangs hangs = new Hangs();

    @Test
    void threeHangsEndOnlyTheirTask() {
        List.of("a", "b", "a", "b", "a").forEach(hangs::add);

        assertThat(hangs.whyGivenUp("a")).isPresent();
        assertThat(hangs.whyGivenUp("b")).isEmpty();
    }

    @Test
    void afterSixHangsATaskEndsAtItsFirst() {
        List.of("a", "a", "a", "b", "b", "c").forEach(hangs::add);

        assertThat(hangs.whyGivenUp("c"))
                .contains("your code had already hung or ended its process 6 times, 1 of them in this task");
        assertThat(hangs.whyGivenUp("d")).isEmpty();
    }
}
