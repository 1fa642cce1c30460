package gossipkit.grading.report.text;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.result.Failure.Place;
import gossipkit.grading.core.result.Suspects;
import java.util.List;
import java.util.stream.Collectors;

/** The suspect lines of a failure, in words. */
public final class SuspectsText {

    /** What they are. */
    public static final String GUESS =
            "This is a guess, best first. In this failure, these lines do something that is rare in passing runs.";

    private static final String LABEL = "suspects";

    private SuspectsText() {}

    /** Each with its code; nothing if they are not shown with so many hints. */
    static List<String> lines(Suspects suspects, int hintSteps, int columns) {
        String places = suspects.lines().stream()
                .map(place -> name(place)
                        + suspects.codeAt(place).map(code -> "  " + code).orElse(""))
                .collect(Collectors.joining("\n"));
        return suspects.areShownWith(hintSteps) ? Labelled.lines(LABEL, GUESS + "\n" + places, columns) : List.of();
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
