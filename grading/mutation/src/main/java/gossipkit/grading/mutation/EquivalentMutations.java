package gossipkit.grading.mutation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A file of exclusions: lines that name mutants, and indented below them the kind and the reason.
 *
 * @param instructions the text that its reasons may quote
 */
public record EquivalentMutations(List<Entry> entries, String instructions) {

    /** Such as {@code Depot.main | * | *} for a method, and {@code Depot.* | * | *} for a class. */
    private static final Pattern WHOLE = Pattern.compile("([^\\s|]+?)(?:\\.\\*)? *\\| *\\* *\\| *\\*");

    /** @param exclusion empty if no reason follows the line */
    public record Entry(int line, String name, Optional<Exclusion> exclusion) {

        boolean covers(PitMutation mutation) {
            String method = asWritten(mutation.method());
            return scopeOf(name)
                    .map(scope -> method.equals(scope) || method.startsWith(scope + "."))
                    .orElseGet(() -> hasName(mutation.entry()) || hasName(mutation.key()));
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
                String name = line.strip();
                entries.add(new Entry(index + 1, name, firstReason(lines.subList(index, lines.size()), scopeOf(name))));
            }
        }
        return new EquivalentMutations(entries, instructions);
    }

    private static Optional<String> scopeOf(String name) {
        return Optional.of(WHOLE.matcher(name)).filter(Matcher::matches).map(whole -> asWritten(whole.group(1)));
    }

    /** A lambda belongs to the method that it is written in. In a lambda's name, javac calls a constructor "new". */
    private static String asWritten(String method) {
        return method.replaceFirst("\\.lambda\\$([^$]+)\\$.*", ".$1").replace("<init>", "new");
    }

    private static Optional<Exclusion> firstReason(List<String> lines, Optional<String> scope) {
        String text = lines.stream()
                .filter(EquivalentMutations::hasContent)
                .dropWhile(line -> !isIndented(line))
                .takeWhile(EquivalentMutations::isIndented)
                .map(String::strip)
                .collect(Collectors.joining(" "));
        return text.isEmpty() ? Optional.empty() : Optional.of(Exclusion.parse(text, scope));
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
                .filter(entry -> mutation.survived() && entry.covers(mutation))
                .flatMap(entry -> entry.exclusion().stream())
                .filter(exclusion ->
                        exclusion.error(instructions, mutation.hasWitness()).isEmpty())
                .max(Comparator.comparing(Exclusion::kind));
    }

    /**
     * @param file the name of this file for a reader
     * @param unchanged the mutants that are in no score. Maven's run of PIT needs their exclusions, so these may stay
     */
    List<ExclusionProblem> problems(String file, List<PitMutation> survivors, List<PitMutation> unchanged) {
        List<ExclusionProblem> problems = new ArrayList<>();
        for (Entry entry : entries) {
            List<PitMutation> covered = survivors.stream().filter(entry::covers).toList();
            if (covered.isEmpty() && unchanged.stream().anyMatch(entry::covers)) {
                continue;
            }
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
