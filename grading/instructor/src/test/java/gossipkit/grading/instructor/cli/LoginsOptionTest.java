package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoginsOptionTest {

    private MarksDesk desk;

    @BeforeEach
    void open(@TempDir Path folder) {
        desk = new MarksDesk(folder);
        desk.write("in/ds-versions-owl", "");
    }

    @Test
    void theResultsFolderKeepsTheTableUntilItIsForgotten() {
        String roster = desk.table("roster", "Name~Emmy~Kurt");
        desk.run(80, roster, desk.table("logins", "name,login~Kurt,owl"));

        assertThat(desk.run(80, roster)).contains("using --logins");
        assertThat(desk.sheet().authorsOf("ds-versions-owl")).hasSize(1);
        assertThat(desk.run(80, roster, "--forget=logins")).contains("ds-versions-owl: fits nobody");
        assertThat(desk.out("terms/logins.csv")).doesNotExist();
    }

    @Test
    void itNeedsARoster() {
        assertThatThrownBy(() -> desk.run(80, desk.table("logins", "Kurt,owl")))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("--logins needs --roster");
    }
}
