package gossipkit.grading.mutation;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.Chunk;
import gossipkit.grading.core.result.Failure.Place;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.SubjectOrigin;
import gossipkit.grading.core.suspects.ProbedSubject;
import gossipkit.grading.core.suspects.SourceListing;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the lines that a mutant's diff changes or adds, to see whether a grade points to them. If none of them has
 * bytecode instructions, as after a pure deletion, the nearest line with some on each side counts instead.
 */
final class ChangedLines {

    /** A line that is further away belongs to other code. */
    private static final int DISTANCE_MAX = 3;

    private static final Pattern NO_CODE = Pattern.compile("\\s*(import .*|/?\\*.*|//.*)?");

    private ChangedLines() {}

    /** @param reference the text of each file, by its name */
    static Set<Place> of(Map<String, String> reference, SubjectOrigin mutant) {
        Map<String, String> files = mutant.sources().files();
        CompiledSubject classes = mutant.compiled().bonus().usable().orElse(mutant.compiled());
        Set<Place> probed = Set.copyOf(ProbedSubject.in(classes, files.keySet())
                .map(ProbedSubject::places)
                .orElse(List.of()));
        SourceListing listing = new SourceListing(files);
        return of(reference, files, place -> probed.contains(place) && listing.hasCode(place));
    }

    static Set<Place> of(Map<String, String> reference, Map<String, String> mutant, Predicate<Place> hasInstructions) {
        Set<Place> changed = new HashSet<>();
        mutant.forEach((file, text) -> {
            List<String> before = reference.getOrDefault(file, "").lines().toList();
            DiffUtils.diff(before, text.lines().toList()).getDeltas().stream()
                    .filter(ChangedLines::changesCode)
                    .forEach(delta -> changed.addAll(lines(file, delta.getTarget(), hasInstructions)));
        });
        return changed;
    }

    /** Each change with its place, such as {@code Fare.java:5: `a < b` becomes `a <= b`}. */
    static String describe(Map<String, String> reference, Map<String, String> mutant) {
        List<String> changes = new ArrayList<>();
        mutant.forEach((file, text) -> {
            List<String> before = reference.getOrDefault(file, "").lines().toList();
            for (AbstractDelta<String> delta :
                    DiffUtils.diff(before, text.lines().toList()).getDeltas()) {
                changes.add(file + ":" + (delta.getSource().getPosition() + 1) + ": " + quote(delta.getSource())
                        + " becomes " + quote(delta.getTarget()));
            }
        });
        return String.join("; ", changes);
    }

    private static String quote(Chunk<String> chunk) {
        return chunk.getLines().isEmpty()
                ? "nothing"
                : chunk.getLines().stream().map(String::strip).collect(Collectors.joining(" ", "`", "`"));
    }

    private static boolean changesCode(AbstractDelta<String> delta) {
        return !Stream.of(delta.getSource(), delta.getTarget())
                .flatMap(chunk -> chunk.getLines().stream())
                .allMatch(NO_CODE.asMatchPredicate());
    }

    private static List<Place> lines(String file, Chunk<String> chunk, Predicate<Place> hasInstructions) {
        int before = chunk.getPosition();
        int after = before + chunk.size() + 1;
        List<Place> changedCode = withInstructions(file, IntStream.range(before + 1, after), hasInstructions)
                .toList();
        if (!changedCode.isEmpty()) {
            return changedCode;
        }
        return Stream.of(
                        IntStream.range(0, DISTANCE_MAX).map(distance -> before - distance),
                        IntStream.range(after, after + DISTANCE_MAX))
                .flatMap(side -> withInstructions(file, side, hasInstructions).limit(1))
                .toList();
    }

    private static Stream<Place> withInstructions(String file, IntStream numbers, Predicate<Place> hasInstructions) {
        return numbers.mapToObj(number -> new Place(file, number)).filter(hasInstructions);
    }
}
