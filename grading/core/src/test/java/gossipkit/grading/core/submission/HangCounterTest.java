package gossipkit.grading.core.submission;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HangCounterTest {

    private final HangCounter hangs = new HangCounter();

    @Test
    void threeHangsEndATask() {
        hangs.add();
        hangs.add();
        assertThat(hangs.whyGivenUp()).isEmpty();

        hangs.add();
        assertThat(hangs.whyGivenUp()).contains("your code had already hung or ended its process 3 times in this task");
    }

    @Test
    void onlySoManyHangsAreLeftToOtherTasks() {
        for (int hang = 1; hang < HangCounter.EXCUSED_MAX + HangCounter.MAX; hang++) {
            int before = hangs.count();
            hangs.add();
            hangs.excuseSince(before);
        }
        assertThat(hangs.whyGivenUp()).isEmpty();

        hangs.add();
        assertThat(hangs.whyGivenUp()).isPresent();
    }
}
