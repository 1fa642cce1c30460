package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The table of labs tells the hours of each lab's card. */
class HoursTest {

    static List<Lab> labs() {
        return Labs.all();
    }

    @ParameterizedTest
    @MethodSource("labs")
    void theTableOfLabsTellsTheHoursOfTheCard(Lab lab) throws IOException {
        assertThat(Files.readAllLines(Checkout.KIT.root().resolve("README.md")))
                .filteredOn(line -> line.startsWith("| ") && line.contains("[`" + lab + "`]("))
                .allMatch(row -> row.contains(
                        "| " + lab.hours().pass() + " to " + lab.hours().all() + " |"));
    }
}
