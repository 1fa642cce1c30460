package gossipkit.grading.report.html;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.result.Failure.Place;
import gossipkit.grading.core.result.Suspects;
import gossipkit.grading.core.result.Suspects.SourceLine;
import java.util.ArrayList;
import java.util.List;

/** Prepares a subject's source for an HTML report: marks a failure's suspicious lines, and folds distant code. */
public record SuspectsView(Suspects suspects) {

    private static final int LINES_AROUND = 4;

    /** Consecutive lines that are either all shown ({@code open}: near a suspicious line) or all folded. */
    public record Stretch(boolean open, List<SourceLine> lines) {

        /** A label such as {@code lines 12 to 40}. */
        public String range() {
            int first = lines.get(0).place().line();
            return lines.size() == 1 ? "line " + first : "lines " + first + " to " + (first + lines.size() - 1);
        }
    }

    public List<String> files() {
        return suspects.source().stream()
                .map(line -> line.place().file())
                .distinct()
                .toList();
    }

    /** The name of that file, safe to print. */
    public String title(String file) {
        return Harmless.line(file, Harmless.CHARS_MAX);
    }

    public List<Stretch> stretches(String file) {
        List<Stretch> stretches = new ArrayList<>();
        Place previous = null;
        for (SourceLine line : suspects.source()) {
            Place place = line.place();
            if (place.file().equals(file)) {
                if (previous == null || !previous.isWithin(1, place) || isUnfolded(previous) != isUnfolded(place)) {
                    stretches.add(new Stretch(isUnfolded(place), new ArrayList<>()));
                }
                stretches.getLast().lines().add(line);
                previous = place;
            }
        }
        return stretches;
    }

    private boolean isUnfolded(Place place) {
        return suspects.lines().stream().anyMatch(suspect -> suspect.isWithin(LINES_AROUND, place));
    }

    /** 1 for the most suspicious line, and so on; 0 for a line that is not suspicious. */
    public int rank(Place place) {
        return suspects.lines().indexOf(place) + 1;
    }
}
