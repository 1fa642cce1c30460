package gossipkit.solution.@lab@;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.@lab@.@Lab@;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The examples in the instructions of the lab are what the reference does. */
class WorkedExamplesTest {

    private static final Path INSTRUCTIONS = Path.of("../exercise/@lab@/README.md");
    private static final Pattern EXAMPLE = Pattern.compile("(?s)```\n(a\\..*?)```");
    private static final Pattern CALL = Pattern.compile("a\\.(hear|highest)\\((\\d*)\\) *(\\w*)");

    static Stream<String> examples() throws IOException {
        return EXAMPLE.matcher(Files.readString(INSTRUCTIONS)).results().map(example -> example.group(1));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void theReferenceDoesWhatTheExampleSays(String example) {
        @Lab@ member = new @Lab@Member("a");
        assertThat(example.lines()).allMatch(line -> CALL.matcher(line).matches());
        CALL.matcher(example).results().forEach(call -> play(member, call));
    }

    private static void play(@Lab@ member, MatchResult call) {
        Object returned =
                call.group(1).equals("hear") ? member.hear(Long.parseLong(call.group(2))) : (Object) member.highest();
        if (!call.group(3).isEmpty()) {
            assertThat(returned).as(call.group()).hasToString(call.group(3));
        }
    }
}
