package gossipkit.grading.report.text;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.result.Failure.Place;
import gossipkit.grading.core.result.Suspects;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Formats for a text report the suspicious lines: the lines of a learner's code that may cause a failure. */
public final class SuspectsText {

    public static final String GUESS = "Suspicious lines of the failing run, the likeliest first. This is a guess.";

    private static final String LABEL = "look at";
    private static final String WRAP_INDENT = "    ";

    private SuspectsText() {}

    /** The lines with their code, grouped by method; empty if that number of hints does not reveal them. */
    static List<String> lines(Suspects suspects, int hintSteps, int columns) {
        if (!suspects.areShownWith(hintSteps)) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(Labelled.lines(LABEL, GUESS, columns));
        suspects.byMethod().forEach((method, places) -> {
            lines.addAll(Labelled.lines("", "in " + method, columns));
            places.forEach(place -> lines.addAll(withCode(suspects, place, columns)));
        });
        return lines;
    }

    private static List<String> withCode(Suspects suspects, Place place, int columns) {
        String text =
                name(place) + suspects.codeAt(place).map(code -> "  " + code).orElse("");
        List<String> lines = new ArrayList<>();
        for (String part : Labelled.lines("", text, Math.min(columns, Labelled.WIDTH_MAX) - WRAP_INDENT.length())) {
            lines.add((lines.isEmpty() ? "  " : WRAP_INDENT) + part);
        }
        return lines;
    }

    /** Only the files and line numbers, for a terminal with few rows. */
    public static List<String> brief(Suspects suspects, int hintSteps, int columns) {
        String places = suspects.lines().stream().map(SuspectsText::name).collect(Collectors.joining(", "));
        return suspects.areShownWith(hintSteps) ? Labelled.lines(LABEL, "a guess: " + places, columns) : List.of();
    }

    /** File and line, safe to print. */
    public static String name(Place place) {
        return Harmless.line(place.toString(), Harmless.CHARS_MAX);
    }
}
