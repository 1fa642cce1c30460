package gossipkit.grading.importer.suggest;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Legible;
import gossipkit.grading.remote.sequence.SequenceComparison;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A suggested test method, as Java source and number of calls, with the answers of reference, mutants and submissions.
 *
 * @param expected the reference's answer to the last call
 * @param unusual how the test's input differs from all inputs of the lab's tests
 * @param mutants the answer of each mutant that it kills, by the mutant's index
 * @param submissions the answer of each submission with full marks, by its name
 */
public record Suggestion(
        String source,
        int calls,
        String expected,
        List<String> unusual,
        SortedMap<Integer, SequenceComparison> mutants,
        SortedMap<String, SequenceComparison> submissions) {

    /** Submissions with the same answer. */
    public record Group(String answer, List<String> names) {}

    Suggestion withSource(String other) {
        return new Suggestion(other, calls, expected, unusual, mutants, submissions);
    }

    public List<String> failingSubmissions() {
        return submissions.keySet().stream()
                .filter(name -> submissions.get(name).differs())
                .toList();
    }

    public long passingSubmissionCount() {
        return submissions.values().stream()
                .filter(one -> one.result() == SequenceComparison.Result.SAME)
                .count();
    }

    /** The submissions that do not pass this test, the largest group first. */
    public List<Group> groups() {
        SortedMap<String, List<String>> names = new TreeMap<>();
        submissions.forEach((name, answer) -> {
            if (answer.result() != SequenceComparison.Result.SAME) {
                names.computeIfAbsent(text(answer), first -> new ArrayList<>())
                        .add(Harmless.line(name, Harmless.CHARS_MAX));
            }
        });
        return names.entrySet().stream()
                .map(entry -> new Group(entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparingInt(group -> -group.names().size()))
                .toList();
    }

    /** Describes an answer. The text names the call if the answer is not to the last call. */
    public String text(SequenceComparison answer) {
        if (answer.result() == SequenceComparison.Result.UNKNOWN) {
            return "not compared: " + answer.answer();
        }
        return Legible.line(answer.answer())
                + (answer.statement() < calls - 1 ? " in call " + (answer.statement() + 1) + " of " + calls : "");
    }

    /** Why this test is disabled, if it is. The text goes into a source file, so it quotes no submission. */
    Optional<String> whyDisabled() {
        return Optional.of(failingSubmissions().size() + " of " + submissions.size()
                        + " submissions with full marks fail it.")
                .filter(any -> isDisputed());
    }

    /** Whether most submissions with full marks fail this test, which may then demand more than the instructions. */
    public boolean isDisputed() {
        return isMajority(failingSubmissions().size(), submissions.size());
    }

    static boolean isMajority(long count, int cohortSize) {
        return count > 1 && count * 2 > cohortSize;
    }
}
