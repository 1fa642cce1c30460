package gossipkit.grading.mutation.report;

import gossipkit.grading.mutation.PitResults;
import gossipkit.grading.mutation.Score;
import java.util.Optional;

/** {@code badge.svg}: the scores of the written mutants and of PIT on the reference, without excluded mutants. */
final class Badge {

    static final String FILE = "badge.svg";

    private static final String GREY = "#6e7781";
    private static final int PIXELS_PER_CHAR = 6;
    private static final int PADDING_PIXELS = 6;

    private Badge() {}

    static String incomplete() {
        return svg("incomplete", GREY);
    }

    static String of(InstructorReport report) {
        if (!report.matrix().hasScore()) {
            return svg("no score", GREY);
        }
        Score written = report.score();
        String text = (written.of() == 0 ? "" : "written " + written.percent() + " %, ") + "PIT ";
        Optional<Score> pit = report.pit().reference().results().map(PitResults::scoreWithoutExcluded);
        if (pit.isEmpty() || pit.get().of() == 0) {
            return svg(text + (pit.isEmpty() ? report.pit().reference().text() : "no mutants"), GREY);
        }
        long lowest = Math.min(percent(written), percent(pit.get()));
        String colour = lowest >= SchemaJson.HIGH ? "#1a7f37" : lowest >= SchemaJson.LOW ? "#9a6700" : "#cf222e";
        return svg(text + pit.get().percent() + " %", colour);
    }

    private static long percent(Score score) {
        return score.of() == 0 ? 100 : 100L * score.killed() / score.of();
    }

    /** {@code textLength} makes the text fit in any font. */
    private static String svg(String text, String colour) {
        int length = PIXELS_PER_CHAR * text.length();
        return """
                <svg xmlns="http://www.w3.org/2000/svg" width="%s" height="20" role="img">
                <title>mutation score: %2$s</title>
                <rect width="%1$s" height="20" fill="%3$s"/>
                <rect width="96" height="20" fill="#444"/>
                <g fill="#fff" font-family="sans-serif" font-size="11">
                <text x="6" y="14" textLength="84">mutation score</text>
                <text x="102" y="14" textLength="%4$s">%2$s</text>
                </g>
                </svg>
                """.formatted(102 + length + PADDING_PIXELS, text, colour, length);
    }
}
