package gossipkit.solution.repair;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.tests.repair.SyncCosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class SyncCostsTest {

    @Test
    void theTableInTheInstructionsIsWhatIsMeasured() throws IOException {
        String table = SyncCosts.table().collect(Collectors.joining("\n"));
        assertThat(Files.readString(Path.of("../exercise/repair/README.md"))).contains(table);
    }
}
