package gossipkit.solution.sketch;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.net.Bytes;
import gossipkit.sketch.Hasher;
import gossipkit.sketch.Shape;
import gossipkit.sketch.Sketch;
import gossipkit.sketch.SketchSettings;
import gossipkit.tests.sketch.model.Item;
import gossipkit.tests.sketch.model.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The examples in the instructions of the lab are what the reference does. */
class WorkedExamplesTest {

    private static final Path INSTRUCTIONS = Path.of("../exercise/sketch/README.md");
    private static final Pattern EXAMPLE =
            Pattern.compile("(?ms)^### (Task .*?)$.*?Rules that count.*?^```\n(.*?)^```$");
    private static final Pattern CALL = Pattern.compile("(\\w)\\.(\\w+)\\((.*?)\\)(?:\\.\\w+\\(\\))?");
    private static final Pattern RANGE = Pattern.compile("item0 to item(\\d+)");
    private static final int RESULT_COLUMN = 46;
    private static final SketchSettings SMALL = new SketchSettings(new Shape(20, 3), 0, 4);

    private final Map<String, Sketch> sketches = Map.of(
            "a", new SetSketch(SMALL, Hasher.plain()),
            "b", new SetSketch(SMALL, Hasher.plain()),
            "c", new SetSketch(SMALL.withSalt(1), Hasher.plain()),
            "d", new SetSketch(SketchSettings.defaults(), Hasher.plain()));

    static Stream<Named<String>> examples() throws IOException {
        return EXAMPLE.matcher(Files.readString(INSTRUCTIONS))
                .results()
                .map(example -> Named.of(example.group(1), example.group(2)));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void theReferenceDoesWhatTheExampleSays(String example) {
        example.lines().forEach(this::play);
    }

    /** A comment follows the result after two spaces or more. */
    private void play(String line) {
        int column = Math.min(line.length(), RESULT_COLUMN);
        Matcher call = CALL.matcher(line.substring(0, column).strip());
        assertThat(call.matches()).as(line).isTrue();

        Object returned = call(sketches.get(call.group(1)), call.group(2), call.group(3));

        assertThat(returned).as(line).hasToString(line.substring(column).split(" {2,}", -1)[0]);
    }

    private Object call(Sketch sketch, String method, String arguments) {
        String[] words = arguments.split(", ");
        return switch (method) {
            case "add" -> add(sketch, arguments);
            case "mightContain" -> sketch.mightContain(Bytes.utf8(arguments));
            case "filter" -> sketch.filter().content();
            case "shapeFor" -> sketch.shapeFor(Long.parseLong(words[0]), Double.parseDouble(words[1]));
            case "registers" -> sketch.registers().ranks();
            case "merge" ->
                sketch.merge(owner(words[0]).filter(), owner(words[1]).registers());
            case "estimate" -> sketch.estimate();
            case "digest" ->
                sketch.digest(setIn(arguments), Double.parseDouble(words[words.length - 1]))
                        .shape();
            case "lacking" -> Texts.items(sketch.lacking(owner(words[0]).filter(), setIn(arguments)));
            default -> throw new AssertionError("no such method: " + method);
        };
    }

    private static String add(Sketch sketch, String items) {
        Matcher range = RANGE.matcher(items);
        (range.matches() ? Item.numbered("item", Integer.parseInt(range.group(1)) + 1) : Item.named(items))
                .forEach(item -> sketch.add(item.bytes()));
        return "";
    }

    private Sketch owner(String call) {
        return sketches.get(call.substring(0, 1));
    }

    private static Set<Bytes> setIn(String arguments) {
        return Item.setOf(Item.named(arguments
                .substring(arguments.indexOf('{') + 1, arguments.indexOf('}'))
                .split(", ")));
    }
}
