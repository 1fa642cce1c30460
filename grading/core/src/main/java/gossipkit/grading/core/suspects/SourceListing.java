package gossipkit.grading.core.suspects;

import gossipkit.grading.core.result.Failure.Place;
import gossipkit.grading.core.result.Suspects.SourceLine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The source lines of a subject, used to choose suspicious lines and to show the code around them. */
public final class SourceListing {

    /** Enough for all of a typical file, while the report of a huge file stays small. */
    private static final int LINES_AROUND = 300;

    private static final Pattern DECLARES_TYPE =
            Pattern.compile("\\s*+((public|private|static|final)\\s++){0,3}(record|enum|class)\\s");

    private final Map<String, List<String>> files = new HashMap<>();

    public SourceListing(Map<String, String> sources) {
        sources.forEach((file, text) -> files.put(file, text.lines().toList()));
    }

    /** Whether that line has more than brackets: javac also gives instructions to the brace that ends a block. */
    public boolean hasCode(Place place) {
        List<String> lines = files.get(place.file());
        return place.line() <= lines.size()
                && lines.get(place.line() - 1).chars().anyMatch(Character::isLetterOrDigit);
    }

    /** Whether the line can be suspicious. A type's header cannot, since it has only code that javac generated. */
    public boolean isCandidate(Place place) {
        return hasCode(place)
                && !DECLARES_TYPE
                        .matcher(files.get(place.file()).get(place.line() - 1))
                        .lookingAt();
    }

    /** The code around the lines, file by file, starting with the file of the first line. */
    public List<SourceLine> around(List<Place> places) {
        List<SourceLine> around = new ArrayList<>();
        for (String file : places.stream().map(Place::file).distinct().toList()) {
            List<String> lines = files.get(file);
            for (int number = 1; number <= lines.size(); number++) {
                Place line = new Place(file, number);
                if (places.stream().anyMatch(place -> place.isWithin(LINES_AROUND, line))) {
                    around.add(new SourceLine(line, lines.get(number - 1)));
                }
            }
        }
        return around;
    }
}
