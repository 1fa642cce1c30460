package gossipkit.solution.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Runs after PIT ({@code mvn -Pmutation verify}): every survivor stands in the list of exclusions with its
 * reason, and every entry of the list still survives.
 */
class EquivalentMutationsCheck {

    private static final Path LIST = Path.of("equivalent-mutations.txt");
    private static final Path REPORT =
            Path.of(System.getProperty("reportsDirectory", "target/pit-reports"), "mutations.xml");
    private static final String REASON_INDENT = "    ";
    private static final String WHOLE = " | * | *";
    private static final int MUTATIONS_MIN = 30;

    /** With one of these properties on the command line, PIT may not make each mutation of the list. */
    private static final List<String> FILTERS = List.of(
            "targetClasses",
            "excludedClasses",
            "excludedMethods",
            "mutators",
            "features",
            "extraFeatures",
            "avoidCallsTo");

    /** The lab whose reference PIT has changed, or {@code *}. */
    private static final String LAB = System.getProperty("lab");

    @Test
    void theSurvivorsAreThoseOfTheList() throws Exception {
        PitReport report = PitReport.read(REPORT);
        List<String> listed = content().stream()
                .filter(line -> !line.startsWith(REASON_INDENT))
                .filter(EquivalentMutationsCheck::wasTried)
                .map(entry -> entry.replaceFirst(" #\\d+ \\| ", " | "))
                .toList();
        List<String> survivors = report.survivors().stream()
                .filter(survivor -> listed.stream().noneMatch(entry -> coversAsAWhole(entry, survivor)))
                .toList();
        assertThat(survivors)
                .filteredOn(survivor -> !listed.contains(survivor))
                .as(
                        "survivors without an exclusion; PIT's report is in %s",
                        REPORT.toAbsolutePath().getParent())
                .isEmpty();
        if (FILTERS.stream().noneMatch(System.getProperties()::containsKey)) {
            assertThat(report.mutations()).as("mutations that PIT tried").isGreaterThan(MUTATIONS_MIN);
            assertThat(survivors)
                    .containsExactlyInAnyOrderElementsOf(listed.stream()
                            .filter(entry -> !entry.endsWith(WHOLE))
                            .toList());
        }
    }

    private static boolean coversAsAWhole(String entry, String survivor) {
        String method = survivor.replaceFirst(" .*", "").replaceFirst("lambda\\$([^$]+)\\$.*", "$1");
        return entry.equals(method + WHOLE) || entry.equals(method.replaceFirst("\\..*", ".*") + WHOLE);
    }

    @Test
    void everyEntryHasAReason() throws IOException {
        String kinds = content().stream()
                .map(line -> line.startsWith(REASON_INDENT) ? "reason " : "entry ")
                .reduce("", String::concat);
        assertThat(kinds).matches("((entry )+(reason )+)+");
    }

    private static boolean wasTried(String entry) {
        String type = entry.substring(0, entry.indexOf('.'));
        return LAB.equals("*") || Files.exists(Path.of("src/main/java/gossipkit/solution", LAB, type + ".java"));
    }

    /** All but comments and empty lines. */
    private static List<String> content() throws IOException {
        return Files.readAllLines(LIST).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }
}
