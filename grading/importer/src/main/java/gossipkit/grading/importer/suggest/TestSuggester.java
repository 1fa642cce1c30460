package gossipkit.grading.importer.suggest;

import gossipkit.grading.core.imported.CheckSandbox;
import gossipkit.grading.core.imported.SequenceProcess;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.suspects.ProbedSubject;
import gossipkit.grading.remote.sequence.Sequence;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Searches for tests that an imported lab lacks. All code runs in the sandbox, and the seed fixes the result. */
public final class TestSuggester implements AutoCloseable {

    private static final int ROUNDS = 4;

    private final CheckCatalogue checks;
    private final CompiledSubject reference;
    private final Consumer<String> progress;
    private final ReferenceTypes types;
    private final TestConventions conventions;
    private final CheckSandbox sandbox;
    private final List<SequenceProcess> processes = new ArrayList<>();

    /** A mutant that survives the lab's tests, with the line that a call must reach to notice it. */
    public record Mutant(CompiledSubject classes, Failure.Place place) {}

    public TestSuggester(CheckCatalogue checks, CompiledSubject reference, Consumer<String> progress) {
        this.checks = checks;
        this.reference = reference;
        this.progress = progress;
        this.types = new ReferenceTypes(reference);
        this.conventions = TestConventions.of(checks, reference);
        this.sandbox = new CheckSandbox(checks.lab());
    }

    /**
     * Records the calls of the lab's tests, varies them, minimises the differences, and chooses a few tests.
     *
     * @param probed the reference with coverage probes
     * @param variants other correct solutions, which each test must pass
     */
    public SuggestionResult suggest(
            ProbedSubject probed,
            List<CompiledSubject> variants,
            List<Mutant> mutants,
            ComparedSubmissions cohort,
            long seed) {
        SequenceProcess original = open(reference);
        SequenceProcess mutated = open(reference);
        progress.accept("recording the tests");
        TaskCalls tasks = new TaskCalls();
        RecordedCalls examples = new RecordedCalls(record(original, tasks, seed), types, conventions);
        ReferenceConstants constants = ReferenceConstants.of(reference.classes().values());
        ArgumentDomains domains = new ArgumentDomains(examples, constants);
        ReferenceOracle oracle = new ReferenceOracle(original.use(probed.subject()), examples, types, conventions);
        RandomChoices random = new RandomChoices(seed);
        ValueVariation values = new ValueVariation(random, domains, constants, types);
        SequenceVariation variation = new SequenceVariation(random, values, examples);
        InputSearch search = new InputSearch(random, variation, domains, oracle, examples.sequences());
        List<SequenceProcess> correct = variants.stream().map(this::open).toList();
        Predicate<Sequence> variantsPass = test -> correct.stream().allMatch(variant -> oracle.passes(variant, test));

        SurvivorSearch survivorSearch =
                new SurvivorSearch(mutants, probed.places(), mutated, new DifferenceSearch(mutated, oracle, domains));
        List<FuzzedInput> inputs = generate(search, survivorSearch, variantsPass, cohort);
        CohortSearch cohortSearch = new CohortSearch(cohort, sandbox, oracle, domains, progress);
        List<FuzzedInput> plausibleInputs = inputs.stream()
                .filter(input -> input.distance() != InputNovelty.Distance.OUTSIDE)
                .sorted(FuzzedInput.BEST_FIRST)
                .toList();
        List<FuzzedInput> found = Stream.concat(
                        survivorSearch.witnesses().stream(),
                        cohortSearch.witnesses(plausibleInputs, variantsPass).stream())
                .distinct()
                .sorted(FuzzedInput.BEST_FIRST)
                .toList();

        progress.accept("writing the tests");
        TestFiles drafts = new TestFiles(found, checks.lab(), tasks, types, conventions);
        List<FuzzedInput> valid = drafts.passing(reference, original);
        SuggestionSelection selection = new SuggestionSelection(
                valid, drafts, oracle, survivorSearch.answers(valid), cohortSearch.answers(valid));
        List<FuzzedInput> chosen = selection.choose();
        TestFiles files = new TestFiles(chosen, checks.lab(), tasks, types, conventions);
        chosen.forEach(
                test -> selection.resultsOf(test).whyDisabled().ifPresent(reason -> files.disable(test, reason)));
        UntestedMethods untested = new UntestedMethods(examples, inputs, oracle, types);
        return new SuggestionResult(
                chosen.stream()
                        .map(test -> selection.resultsOf(test).withSource(files.method(test)))
                        .toList(),
                files.sources(),
                files.taskByPath(),
                selection.smallestByMutant(),
                selection.smallerThan(chosen),
                untested.find(),
                untested.unexpectedExceptions(reference),
                cohortSearch.whyIncompleteBySubmission(),
                inputs.size(),
                found.size() - valid.size());
    }

    /** Returns the calls of all checks, and notes them by task. A test class of the project has one task. */
    private List<Sequence> record(SequenceProcess original, TaskCalls tasks, long seed) {
        List<Sequence> all = new ArrayList<>();
        for (CheckInfo check : checks.checks()) {
            List<Sequence> recorded = original.record(check, seed);
            all.addAll(recorded);
            tasks.add(check.item().id(), recorded);
        }
        return all;
    }

    /** Each round aims at the mutants that are left. Without a cohort, the search ends when none is left. */
    private List<FuzzedInput> generate(
            InputSearch search,
            SurvivorSearch survivors,
            Predicate<Sequence> variantsPass,
            ComparedSubmissions cohort) {
        List<FuzzedInput> inputs = List.of();
        for (int round = 1; round <= ROUNDS; round++) {
            progress.accept("searching, round " + round + " of " + ROUNDS);
            int tried = inputs.size();
            search.round(survivors.targets());
            inputs = search.inputs();
            survivors.tryInputs(
                    inputs.stream().skip(tried).sorted(FuzzedInput.BEST_FIRST).toList(), variantsPass);
            if (survivors.targets().isEmpty() && cohort.fullMarks().isEmpty()) {
                break;
            }
        }
        return inputs;
    }

    private SequenceProcess open(CompiledSubject trusted) {
        SequenceProcess process = sandbox.openForSequences();
        processes.add(process);
        return process.use(trusted);
    }

    @Override
    public void close() {
        processes.forEach(SequenceProcess::close);
        sandbox.close();
    }
}
