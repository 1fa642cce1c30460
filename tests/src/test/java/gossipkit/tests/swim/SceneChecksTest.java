package gossipkit.tests.swim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class SceneChecksTest {

    /** Maven runs this test in the folder tests, and kit verify in the folder solution. */
    private static final Path SOURCES = Path.of("../tests/src/main/java/gossipkit/tests/swim");

    /** The formatter ends each method with a brace that is indented once. */
    private static final Pattern CHECK = Pattern.compile("@Check\\(.*?void (\\w+)(.*?)\\R {4}}", Pattern.DOTALL);

    private static final Pattern CLAIM = Pattern.compile("\\b(assertThat|demand\\w*)\\(");

    @Test
    void eachCheckThatDrivesASceneHasAClaimInItsBody() throws IOException {
        List<MatchResult> checks = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(SOURCES, "*.java")) {
            for (Path file : files) {
                CHECK.matcher(Files.readString(file)).results().forEach(checks::add);
            }
        }

        assertThat(checks)
                .filteredOn(check -> check.group(2).contains("Scene"))
                .isNotEmpty()
                .filteredOn(check -> !CLAIM.matcher(check.group(2)).find())
                .map(check -> check.group(1))
                .as("checks without a claim")
                .isEmpty();
    }
}
