package gossipkit.grading.mutation;

import gossipkit.grading.core.analysis.Witness;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.ValueMismatch;
import gossipkit.grading.core.sandbox.HostGone;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.core.suspects.ProbedSubject;
import gossipkit.grading.importer.suggest.ComparedSubmissions;
import gossipkit.grading.importer.suggest.Suggestion;
import gossipkit.grading.importer.suggest.SuggestionResult;
import gossipkit.grading.importer.suggest.TestSuggester;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Runs the {@link TestSuggester} on PIT's survivors in an imported lab, and holds the result for the mutation report.
 *
 * @param before PIT's results on the reference, with the lab's own tests
 * @param survivors the survivors that count in the score. {@code found} names each by its index in this list
 */
public record SuggestedTests(
        SuggestionResult found, PitResults before, List<PitMutation> survivors, ComparedSubmissions cohort) {

    /** The folder with the tests, beside the report's page. */
    public static final String FOLDER = "suggested";

    public static final String DISPUTED = "most submissions with full marks fail";

    /** Searches for tests that kill the survivors. PIT's results on the reference must be current. */
    public static SuggestedTests search(
            CheckCatalogue checks, PitFindings pit, ComparedSubmissions cohort, long seed, Consumer<String> progress) {
        PitTarget target = pit.reference().target().orElseThrow();
        PitResults results = pit.reference().results().orElseThrow();
        CompiledSubject reference = compiled(target);
        PitMutants all = new PitMutants(reference);
        List<PitMutation> survivors = new ArrayList<>();
        List<TestSuggester.Mutant> mutants = new ArrayList<>();
        // The results lack the unchanged mutants, so their indices are not PIT's numbers.
        int[] numbers = IntStream.range(0, all.details().size())
                .filter(number -> !all.isUnchanged(all.details().get(number)))
                .toArray();
        for (int index = 0; index < results.mutations().size(); index++) {
            PitMutation mutation = results.mutations().get(index);
            if (mutation.survived() && !mutation.leavesDenominator()) {
                survivors.add(mutation);
                mutants.add(new TestSuggester.Mutant(
                        all.mutant(numbers[index]), new Failure.Place(mutation.file(), mutation.line())));
            }
        }
        ProbedSubject probed = ProbedSubject.in(
                        reference, target.sources().files().keySet())
                .orElse(new ProbedSubject(reference, List.of(), Map.of()));
        List<CompiledSubject> variants = pit.variants().stream()
                .flatMap(variant -> variant.target().stream())
                .map(SuggestedTests::compiled)
                .toList();
        try (TestSuggester suggester = new TestSuggester(checks, reference, progress)) {
            return new SuggestedTests(
                    suggester.suggest(probed, variants, mutants, cohort, seed), results, survivors, cohort);
        } catch (HostGone gone) {
            throw new GraderFault(
                    "no tests can be suggested, because the reference fails in the sandbox: " + gone.getMessage(),
                    gone);
        }
    }

    private static CompiledSubject compiled(PitTarget target) {
        return Ungradable.orFault(() -> new Subjects().compileWithoutGate(target.sources()));
    }

    /** The smallest test that was found for a survivor, as its witness. */
    public Optional<Witness.Run> witnessOf(PitMutation survivor) {
        int index = survivors.indexOf(survivor);
        return Optional.ofNullable(found.smallest().get(index))
                .map(test -> new Witness.Run(
                        test.calls(),
                        "",
                        Optional.of(ValueMismatch.of(
                                test.expected(), test.text(test.mutants().get(index)))),
                        Optional.of(test.source()),
                        ""));
    }

    /** The number of the first suggested test that kills that survivor, from 1. */
    public OptionalInt killerOf(PitMutation survivor) {
        return IntStream.rangeClosed(1, found.tests().size())
                .filter(number -> found.tests().get(number - 1).mutants().containsKey(survivors.indexOf(survivor)))
                .findFirst();
    }

    /** The figures for the screen and the pages, each under its label. */
    public Map<String, String> summary() {
        Map<String, String> facts = new LinkedHashMap<>();
        Score score = before.score();
        int killed = found.killed();
        int excluded = before.survivors().size() - survivors.size();
        facts.put(
                "suggested tests",
                String.format(
                                Locale.ROOT,
                                "%d, after trying %,d %s",
                                found.tests().size(),
                                found.inputs(),
                                found.inputs() == 1 ? "input" : "inputs")
                        + (found.dropped() == 0
                                ? ""
                                : " (" + found.dropped() + " more did not compile or pass on the reference)"));
        facts.put(
                "survivors that they kill",
                killed + " of " + survivors.size()
                        + (excluded == 0 ? "" : " (" + excluded + " more excluded, and not tried)"));
        facts.put("PIT's score without them", score.toString());
        facts.put("PIT's score with them", new Score(score.killed() + killed, score.of()).toString());
        if (!cohort.equals(ComparedSubmissions.NONE)) {
            facts.put(
                    "submissions that fail one",
                    found.failingSubmissionCount() + " of " + cohort.fullMarks().size() + " with full marks"
                            + (cohort.others() == 0
                                    ? ""
                                    : " (" + cohort.others() + " more without full marks, and not tried)"));
        }
        long failedByMost =
                found.tests().stream().filter(Suggestion::isDisputed).count();
        if (failedByMost > 0) {
            facts.put(
                    "tests that " + DISPUTED,
                    failedByMost + " (disabled, and left out of the kills and failures above)");
        }
        return facts;
    }
}
