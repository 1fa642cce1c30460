package gossipkit.grading.mutation.report;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.Chunk;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * What a mutant changes in the reference.
 *
 * @param file the first file that differs
 * @param firstLine the first changed line there, from 1
 * @param lastLine the last one
 * @param replacement what the mutant has in place of the changed lines
 * @param diff the lines of a unified diff of all files
 */
public record Difference(String file, int firstLine, int lastLine, String replacement, List<String> diff) {

    /**
     * Compares files by name.
     *
     * @throws IllegalArgumentException if nothing differs
     */
    public static Difference of(SortedMap<String, String> reference, SortedMap<String, String> mutant) {
        String file = reference.keySet().stream()
                .filter(name -> !lines(reference.get(name)).equals(lines(mutant.getOrDefault(name, ""))))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("nothing differs"));
        List<AbstractDelta<String>> deltas = DiffUtils.diff(
                        lines(reference.get(file)), lines(mutant.getOrDefault(file, "")))
                .getDeltas();
        return new Difference(
                file,
                deltas.get(0).getSource().getPosition() + 1,
                last(deltas.getLast().getSource()),
                deltas.stream()
                        .flatMap(delta -> delta.getTarget().getLines().stream())
                        .collect(Collectors.joining("\n")),
                reference.keySet().stream()
                        .flatMap(name ->
                                unified(name, lines(reference.get(name)), lines(mutant.getOrDefault(name, "")))
                                        .stream())
                        .toList());
    }

    /** The reference's line, if all that the mutant does is to put {@link #replacement} in its place. */
    Optional<String> onlyReplacedLine() {
        List<String> changed = diff.stream()
                .filter(line -> !line.matches("(?s)( |@@|--- |\\+\\+\\+ ).*"))
                .toList();
        return firstLine == lastLine && changed.size() == 2 && changed.get(1).equals("+" + replacement)
                ? Optional.of(changed.get(0).substring(1))
                : Optional.empty();
    }

    private static List<String> unified(String file, List<String> before, List<String> after) {
        return UnifiedDiffUtils.generateUnifiedDiff(file, file, before, DiffUtils.diff(before, after), 1);
    }

    /** What is only inserted stands before the line there. */
    private static int last(Chunk<String> chunk) {
        return chunk.getPosition() + Math.max(1, chunk.size());
    }

    private static List<String> lines(String text) {
        return text.lines().toList();
    }
}
