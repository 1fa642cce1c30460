package gossipkit.grading.report.text;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.result.Failure.Place;
import gossipkit.grading.core.result.Suspects;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The suspect lines of a failure, in words. */
public final class SuspectsText {

    /** The sentence above the suspicious lines. */
    public static final String GUESS = "Suspicious lines of the failing run, the likeliest first. This is a guess.";

    private static final String LABEL = "look at";
    private static final String CONTINUED = "    ";

    private SuspectsText() {}

    /** By method, each with its code; nothing if they are not shown with so many hints. */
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
        for (String part : Labelled.lines("", text, Math.min(columns, Labelled.WIDTH_MAX) - CONTINUED.length())) {
            lines.add((lines.isEmpty() ? "  " : CONTINUED) + part);
        }
        return lines;
    }

    /** The same without their code, for a low window. */
    public static List<String> brief(Suspects suspects, int hintSteps, int columns) {
        String places = suspects.lines().stream().map(SuspectsText::name).collect(Collectors.joining(", "));
        return suspects.areShownWith(hintSteps) ? Labelled.lines(LABEL, "a guess: " + places, columns) : List.of();
    }

    /** File and line, safe to print. */
    public static String name(Place place) {
        return Harmless.line(place.toString(), Harmless.CHARS_MAX);
    }
}
