package gossipkit.grading.importer.suggest;

import gossipkit.grading.core.imported.CheckSandbox;
import gossipkit.grading.core.imported.SequenceProcess;
import gossipkit.grading.remote.sequence.Sequence;
import gossipkit.grading.remote.sequence.SequenceComparison;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds tests to suggest from real submissions: compares each with the reference in its own process, and minimises the
 * inputs on which they differ. An input is <i>contested</i> if most submissions differ on it.
 */
final class CohortSearch {

    /** After a submission has hit the full step limit on this many tests, it gets a lower limit. */
    private static final int STOPPED_TESTS_MAX = 2;

    private final ComparedSubmissions cohort;
    private final CheckSandbox sandbox;
    private final ReferenceOracle oracle;
    private final ArgumentDomains domains;
    private final Consumer<String> progress;
    private final SortedMap<String, SortedMap<Integer, SequenceComparison>> differences = new TreeMap<>();
    private final SortedMap<String, String> incomplete = new TreeMap<>();

    CohortSearch(
            ComparedSubmissions cohort,
            CheckSandbox sandbox,
            ReferenceOracle oracle,
            ArgumentDomains domains,
            Consumer<String> progress) {
        this.cohort = cohort;
        this.sandbox = sandbox;
        this.oracle = oracle;
        this.domains = domains;
        this.progress = progress;
    }

    /** Finds <i>witnesses</i>: minimal tests on which a submission differs. The inputs must be sorted best first. */
    List<FuzzedInput> witnesses(List<FuzzedInput> inputs, Predicate<Sequence> variantsPass) {
        forEachSubmission(
                "comparing submissions",
                cohort.fullMarks().keySet(),
                (name, search) -> recordDifferences(name, search.scan(inputs), inputs.size()));
        Set<Integer> contested = IntStream.range(0, inputs.size())
                .filter(this::isContested)
                .boxed()
                .collect(Collectors.toSet());
        // A test for one submission's bug must not shrink into a contested test. To prevent that, the test must pass on
        // a submission that is typical of the majority.
        Optional<String> typical = differences.keySet().stream()
                .filter(any -> !contested.isEmpty())
                .max(Comparator.comparingInt(name -> differences.get(name).keySet().stream()
                        .mapToInt(input -> contested.contains(input) ? 1 : -1)
                        .sum()));
        List<FuzzedInput> witnesses = new ArrayList<>();
        try (SequenceProcess majority = typical.map(this::open).orElse(null)) { // null if nothing is contested
            Predicate<Sequence> uncontested =
                    majority == null ? variantsPass : variantsPass.and(test -> oracle.passes(majority, test));
            forEachSubmission("minimising", differences.keySet(), (name, search) -> {
                List<FuzzedInput> own = new ArrayList<>(); // the inputs that are not contested
                List<FuzzedInput> common = new ArrayList<>();
                differences
                        .get(name)
                        .forEach((input, answer) ->
                                (contested.contains(input) ? common : own).add(search.upTo(inputs.get(input), answer)));
                search.witness(own, uncontested)
                        .or(() -> majority == null ? Optional.empty() : search.witness(own, variantsPass))
                        .ifPresent(witnesses::add);
                search.witness(common, variantsPass).ifPresent(witnesses::add);
            });
        }
        return witnesses;
    }

    private void recordDifferences(String name, List<SequenceComparison> comparisons, int inputs) {
        for (int index = 0; index < comparisons.size(); index++) {
            if (comparisons.get(index).differs()) {
                differences.computeIfAbsent(name, first -> new TreeMap<>()).put(index, comparisons.get(index));
            } else if (comparisons.get(index).result() == SequenceComparison.Result.UNKNOWN) {
                incomplete.put(name, "some calls do not fit its declarations");
            }
        }
        if (comparisons.size() < inputs) {
            incomplete.put(name, "it was stopped by a limit, or at forbidden code");
        }
    }

    private boolean isContested(int input) {
        return Suggestion.isMajority(
                differences.values().stream()
                        .filter(all -> all.containsKey(input))
                        .count(),
                cohort.fullMarks().size());
    }

    /** Each submission's answers to the tests. A list is shorter if the submission's process was lost. */
    SortedMap<String, List<SequenceComparison>> answers(List<FuzzedInput> tests) {
        SortedMap<String, List<SequenceComparison>> answers = new TreeMap<>();
        forEachSubmission(
                "trying the tests",
                tests.isEmpty() ? Set.of() : cohort.fullMarks().keySet(),
                (name, search) -> answers.put(name, search.answers(tests, STOPPED_TESTS_MAX)));
        return answers;
    }

    SortedMap<String, String> whyIncompleteBySubmission() {
        return incomplete;
    }

    private void forEachSubmission(String phase, Set<String> names, BiConsumer<String, DifferenceSearch> work) {
        int done = 0;
        for (String name : names) {
            progress.accept(phase + ", " + ++done + " of " + names.size());
            try (SequenceProcess process = open(name)) {
                work.accept(name, new DifferenceSearch(process, oracle, domains));
            }
        }
    }

    private SequenceProcess open(String name) {
        return sandbox.openForSequences().use(cohort.fullMarks().get(name));
    }
}
