package gossipkit.grading.core.result;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.result.Failure.Place;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The suspicious lines of a subject, which may cause a failure. They are a guess, and do not affect the grade.
 *
 * @param lines the best guess first
 * @param methods the name of the method of each line, safe to print
 * @param source the code around them, file by file, so that a report can be written where the files are not; empty if
 *     it must not be shown
 */
public record Suspects(List<Place> lines, List<String> methods, List<SourceLine> source) {

    public static final Suspects NONE = new Suspects(List.of(), List.of(), List.of());

    public static final int LINES_MAX = 5;

    /** The hint level from which suspicious lines are shown. */
    public static final int FROM_HINT = 2;

    public record SourceLine(Place place, String text) {

        private static final int CHARS_MAX = 200;

        public SourceLine {
            text = Harmless.block(text.stripTrailing(), CHARS_MAX);
        }
    }

    /** Makes the names safe to print. */
    public Suspects {
        methods = methods.stream()
                .map(name -> Harmless.line(name, SourceLine.CHARS_MAX))
                .toList();
    }

    public String methodOf(Place line) {
        return methods.get(lines.indexOf(line));
    }

    /** The lines by method, starting with the method of the best guess. */
    public Map<String, List<Place>> byMethod() {
        return lines.stream().collect(Collectors.groupingBy(this::methodOf, LinkedHashMap::new, Collectors.toList()));
    }

    /** Whether a report with {@code hintSteps} hints for each failure shows any suspicious line. */
    public boolean areShownWith(int hintSteps) {
        return hintSteps >= FROM_HINT && !lines.isEmpty();
    }

    public Optional<String> codeAt(Place place) {
        return source.stream()
                .filter(line -> line.place().equals(place))
                .map(line -> line.text().strip())
                .findFirst();
    }
}
