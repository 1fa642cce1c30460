package gossipkit.grading.endtoend.releases;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.TextFile;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A result of the last release that this kit changes on purpose.
 *
 * @param what as in a {@link Difference}, where a star stands for any text
 */
record Correction(String step, String what, String why) {

    static List<Correction> readAll(Path table) {
        return TextFile.read(table)
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Correction::parse)
                .toList();
    }

    boolean covers(Difference difference) {
        String pattern = Stream.of(what.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
        return step.equals(difference.step()) && difference.what().matches(pattern);
    }

    private static Correction parse(String line) {
        String[] cells = line.split(" *\\| *");
        assertThat(cells).as("step | what differs | why").hasSize(3).doesNotContain("");
        return new Correction(cells[0], cells[1], cells[2]);
    }
}
