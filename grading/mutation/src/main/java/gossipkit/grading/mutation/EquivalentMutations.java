package gossipkit.grading.mutation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A file of exclusions: lines that name mutants, and indented below them the kind and the reason.
 *
 * @param instructions the text that its reasons may quote
 */
public record EquivalentMutations(List<Entry> entries, String instructions) {

    /** @param exclusion empty if no reason follows the line */
    public record Entry(int line, String name, Optional<Exclusion> exclusion) {

        boolean covers(PitMutation mutation) {
            return mutation.survived() && (hasName(mutation.entry()) || hasName(mutation.key()));
        }

        /** Each release of javac may number lambdas in another way, and so does one more lambda in the class. */
        private boolean hasName(String other) {
            String numberedLambda = "^(\\S*\\.lambda\\$\\S*)\\$\\d+ ";
            return name.replaceFirst(numberedLambda, "$1 ").equals(other.replaceFirst(numberedLambda, "$1 "));
        }
    }

    public static EquivalentMutations parse(List<String> lines, String instructions) {
        List<Entry> entries = new ArrayList<>();
        for (int index = 0; index < lines.size(); index++) {
            String line = lines.get(index);
            if (hasContent(line) && !isIndented(line)) {
                entries.add(new Entry(index + 1, line.strip(), firstReason(lines.subList(index, lines.size()))));
            }
        }
        return new EquivalentMutations(entries, instructions);
    }

    private static Optional<Exclusion> firstReason(List<String> lines) {
        String text = lines.stream()
                .filter(EquivalentMutations::hasContent)
                .dropWhile(line -> !isIndented(line))
                .takeWhile(EquivalentMutations::isIndented)
                .map(String::strip)
                .collect(Collectors.joining(" "));
        return text.isEmpty() ? Optional.empty() : Optional.of(Exclusion.parse(text));
    }

    private static boolean hasContent(String line) {
        return !line.isBlank() && !line.startsWith("#");
    }

    private static boolean isIndented(String line) {
        return line.startsWith("    ") || line.startsWith("\t");
    }

    EquivalentMutations without(Predicate<Entry> unwanted) {
        return new EquivalentMutations(
                entries.stream().filter(unwanted.negate()).toList(), instructions);
    }

    /** The exclusion of a survivor, unless it has an error. Of several, the one that admits the most. */
    public Optional<Exclusion> find(PitMutation mutation) {
        return entries.stream()
                .filter(entry -> entry.covers(mutation))
                .flatMap(entry -> entry.exclusion().stream())
                .filter(exclusion ->
                        exclusion.error(instructions, mutation.hasWitness()).isEmpty())
                .max(Comparator.comparing(Exclusion::kind));
    }

    /** @param file the name of this file for a reader */
    List<ExclusionProblem> problems(String file, List<PitMutation> survivors) {
        List<ExclusionProblem> problems = new ArrayList<>();
        for (Entry entry : entries) {
            List<PitMutation> covered = survivors.stream().filter(entry::covers).toList();
            boolean hasWitness = covered.stream().anyMatch(PitMutation::hasWitness);
            Optional<String> error = entry.exclusion().flatMap(one -> one.error(instructions, hasWitness));
            String place = file + ":" + entry.line() + ": ";
            if (covered.isEmpty()) {
                problems.add(
                        new ExclusionProblem(false, place + "no such mutant survives. Correct or delete the line"));
            } else if (entry.exclusion().isEmpty()) {
                problems.add(new ExclusionProblem(false, place + "no reason follows. Indent it by four spaces"));
            } else if (error.isPresent()) {
                problems.add(new ExclusionProblem(true, place + error.get()));
            }
        }
        return problems;
    }
}
