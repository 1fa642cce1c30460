package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.KillSwitch;
import gossipkit.grading.core.submission.HangCounter;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.wire.Lists;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** What learners read of the limits is what holds. */
class LimitsTest {

    @Test
    void thePageOfLimitsHasEachLimit() throws IOException {
        assertThat(Files.readString(Path.of("../exercise/docs/GRADING.md")))
                .contains("| one call | " + number(Limits.STEPS_OF_CALL) + " steps |")
                .contains("for up to " + HangCounter.EXCUSED_MAX)
                .contains("| all calls of a task | " + number(Limits.STEPS_OF_TASK) + " steps |")
                .contains(Limits.COMPUTING_OF_CALL.toSeconds() + " s for one call, "
                        + Limits.COMPUTING_OF_TASK.toSeconds() + " s for a task |")
                .contains("| " + KillSwitch.limit().toSeconds() + " s for one run of a check |")
                .contains("| " + Limits.MEMORY_MEGABYTES + " MB |")
                .contains("| " + number(Lists.ELEMENTS_MAX) + " elements |")
                .contains("| " + number(Limits.PRINTED_BYTES) + " bytes are kept, ")
                .contains("| " + Limits.SOURCE_FILES + ", of " + number(Limits.SOURCE_FILE_BYTES) + " bytes each and "
                        + number(Limits.SOURCE_BYTES) + " together; compiled within " + Limits.COMPILING.toSeconds()
                        + " s of computing |");
    }

    @Test
    void thePageOnTestsTellsThoseOfTests() throws IOException {
        assertThat(Files.readString(Path.of("../exercise/docs/TESTS.md")))
                .contains("| tests | " + Limits.TESTS + " |")
                .contains("| one test | " + number(Limits.CALLS_OF_TEST) + " calls, and "
                        + Limits.COMPUTING_OF_TEST.toSeconds() + " s of CPU time")
                .contains("| one run of a test | " + Limits.COMPUTING_OF_RUN.toSeconds() + " s of")
                .contains("| all runs of all tests | " + Limits.COMPUTING_OF_TESTS.toMinutes() + " minutes of");
    }

    private static String number(long limit) {
        return String.format(Locale.ENGLISH, "%,d", limit);
    }
}
