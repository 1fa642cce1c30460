package gossipkit.grading.mutation;

import gossipkit.grading.core.analysis.Witness;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.importer.MutatedLine;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A mutant of PIT that no check kills, with the texts that the mutation report shows for it.
 *
 * @param results the results of all mutants of the same target
 * @param suggested present if the kit has searched for tests that kill the target's survivors
 */
public record Survivor(PitTarget target, PitMutation mutation, PitResults results, Optional<SuggestedTests> suggested) {

    /** The source line after the mutation, if the place of the change is certain. */
    public Optional<String> changedLine() {
        List<PitMutation> inFile = results.mutations().stream()
                .filter(one -> one.file().equals(mutation.file()))
                .toList();
        return MutatedLine.of(target.sources().files().get(mutation.file()), mutation, inFile);
    }

    /** The line before and after the mutation, or else PIT's description. */
    String change() {
        return changedLine()
                .map(line -> "`" + mutation.source() + "` becomes `" + line + "`")
                .orElseGet(this::description);
    }

    /** What PIT has changed, and at which place if the line has several of that kind. */
    public String description() {
        return mutation.description()
                + (mutation.place() == 0 ? "" : ", at place " + mutation.place() + " in this line");
    }

    /** The shortest run in which the mutant answers differently from its original, if one was found. */
    public Optional<Witness.Run> run() {
        return mutation.witness().flatMap(Witness::run).or(() -> suggested.flatMap(tests -> tests.witnessOf(mutation)));
    }

    /** The witness, if its check is a place to start. An imported test that misses the mutant is about other code. */
    public Optional<Witness> startingPoint() {
        return mutation.witness()
                .filter(one ->
                        !target.lab().isImported() || mutation.coveredBy().contains(one.check()));
    }

    /** The number of the first suggested test that kills the mutant. */
    public OptionalInt killer() {
        return suggested.map(tests -> tests.killerOf(mutation)).orElse(OptionalInt.empty());
    }

    /** The heading of this survivor's witness on the page. */
    public String runHeading() {
        return suggested.isPresent() ? "The smallest test that was found for it" : "The run on the mutant";
    }

    /** Whether it fails a check, but keeps its points and the pass in the course. */
    public boolean isNoticed() {
        return !mutation.killedBy().isEmpty();
    }

    /** The sentence for a mutant that fails those checks, and keeps its points and the pass. */
    public static String failsAtNoCost(List<String> checks) {
        return "It fails " + String.join(", ", checks) + ", at no cost in this course.";
    }

    /** One sentence on whether the mutant was seen to behave differently from its original. */
    public String evidence() {
        if (isNoticed()) {
            return failsAtNoCost(mutation.killedBy());
        } else if (killer().isPresent()) {
            return "It answers a generated test differently.";
        } else if (mutation.status().equals(PitMutation.NO_COVERAGE)) {
            return "No run of the checks reaches this code.";
        } else if (target.lab().isImported()) {
            return "The tests reach this code, and pass.";
        } else if (mutation.witness().isEmpty()) {
            return "Its answers were not compared, because the result is from a mutations.xml.";
        }
        return run().map(run -> "It answers differently after " + calls(run.length() - 1) + ", in " + run.call() + ".")
                .orElse("No answer differed in "
                        + calls(mutation.witness().get().calls()) + ".");
    }

    private static String calls(long count) {
        return String.format(Locale.ROOT, count == 1 ? "%d call" : "%,d calls", count);
    }

    public String evidenceWithAnswers() {
        return evidence()
                + run().flatMap(Witness.Run::answers)
                        .map(answers -> " Original: " + answers.expected() + ". Mutant: " + answers.found() + ".")
                        .orElse("");
    }

    /** What to do if a survivor in that lab breaks a rule. */
    public static String remedy(Lab lab) {
        return lab.isImported()
                ? "add an assertion or a test."
                : "let the lab's model judge that, or let its generator produce such runs.";
    }

    /** The command that repeats the witness on the original. */
    public Optional<String> replay(KitCommand kit) {
        return mutation.witness().flatMap(Witness::run).map(run -> kit.line("replay", run.token(), target.argument()));
    }
}
