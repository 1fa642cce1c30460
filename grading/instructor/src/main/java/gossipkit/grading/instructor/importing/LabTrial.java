package gossipkit.grading.instructor.importing;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.sandbox.CheckSandbox;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LinkedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.testrunner.CallLimits;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import gossipkit.grading.remote.testrunner.CheckAnswer.Ending;
import gossipkit.grading.remote.testrunner.CheckAnswer.Kind;
import gossipkit.grading.remote.testrunner.CheckAnswer.Usage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs the tests of a new lab on its reference, its starter and its mutants. */
public final class LabTrial {
    private static final int LIMIT_FACTOR_MAX = 1_000;
    private static final int PROBLEMS_SHOWN = 10;
    private static final int MESSAGE_CHARS_MAX = 600;

    /** As many as {@code verify} uses for a mutant. */
    private static final int SEEDS = 4;

    private final Lab lab;
    private final TrialBench bench;
    private final SortedMap<String, String> leftOut = new TreeMap<>();
    private final List<String> passedByStarter = new ArrayList<>();
    private final SortedSet<String> missingInStarter = new TreeSet<>();

    /** The checks that count, with what the reference uses in each. */
    private final Map<CheckInfo, Usage> checks = new LinkedHashMap<>();

    /**
     * What the trial has found.
     *
     * @param checks the ids of the tests that count
     * @param leftOut why each of the others does not, by its id
     * @param missingInStarter the declarations that learners must add or change
     */
    public record Result(
            List<String> checks,
            SortedMap<String, String> leftOut,
            List<String> passedByStarter,
            SortedSet<String> missingInStarter,
            int limitFactor,
            MutantSearch.Result mutants) {
        /** For the lab that is yet to be tried. */
        static final Result NONE = new Result(
                List.of(),
                new TreeMap<>(),
                List.of(),
                new TreeSet<>(),
                1,
                new MutantSearch.Result(new TreeMap<>(), 0, 0, 0));
    }

    private LabTrial(Lab lab, TrialBench bench) {
        this.lab = lab;
        this.bench = bench;
    }

    /**
     * Tries the lab in that folder.
     *
     * @throws UsageError if the reference fails, or it or the starter does not compile
     */
    public static Result run(CheckCatalogue catalogue, Path folder, Consumer<String> progress) throws IOException {
        try (CheckSandbox sandbox = new CheckSandbox(catalogue.lab());
                LinkedSubject.Sandbox process = sandbox.open(new Budget())) {
            return new LabTrial(catalogue.lab(), new TrialBench(new Subjects(), process))
                    .run(catalogue.checks(), folder, progress);
        } catch (Ungradable why) {
            why.requireSubjectAtFault();
            throw new UsageError(why.subject() + " cannot be graded: " + why.reason()
                    + "\nCorrect that. It can use the JDK and the given classes, but no library and no test.");
        }
    }

    private Result run(List<CheckInfo> all, Path folder, Consumer<String> progress) throws IOException, Ungradable {
        SubjectSources reference = read("the reference", folder.resolve(LabSources.folder("solution", lab.id())));
        Pattern chance = Pattern.compile("(?i)random|shuffle|jqwik|Subject.*seed");
        int seeds = lab.project().tests(true).values().stream().anyMatch(chance.asPredicate())
                        || reference.files().values().stream().anyMatch(chance.asPredicate())
                ? SEEDS
                : 1;
        progress.accept("running the tests on the reference");
        tryReference(bench.link(bench.subjects().compile(reference)), all, seeds);
        tryStarter(bench.subjects()
                .compile(read("the starter", folder.resolve(LabSources.folder("exercise", lab.id())))));
        return new Result(
                checks.keySet().stream().map(CheckInfo::id).toList(),
                leftOut,
                passedByStarter,
                missingInStarter,
                limitFactor(),
                new MutantSearch(bench, reference, checks, seeds).run(progress));
    }

    private SubjectSources read(String name, Path folder) throws IOException {
        SortedMap<String, String> files = new TreeMap<>();
        CodeSources.filesIn(folder).forEach((path, file) -> files.put(path, TextFile.read(file)));
        return new SubjectSources(name, lab, files);
    }

    private void tryReference(LinkedSubject reference, List<CheckInfo> all, int seeds) {
        Set<String> problems = new LinkedHashSet<>();
        for (int seed = 1; seed <= seeds && problems.isEmpty(); seed++) {
            for (CheckInfo check : all) {
                CheckAnswer answer = bench.run(reference, check, seed, CallLimits.times(LIMIT_FACTOR_MAX));
                switch (answer.ending().kind()) {
                    case PASSED -> checks.putIfAbsent(check, answer.usage());
                    case SKIPPED -> leftOut.put(check.id(), "it is skipped, or does not run to its end");
                    case FORBIDDEN -> problems.add(answer.ending().message());
                    default ->
                        problems.add("the reference fails " + check.id() + (seed > 1 ? " with the seed " + seed : "")
                                + ": " + reason(answer.ending(), check));
                }
            }
        }
        checks.keySet().removeIf(check -> leftOut.containsKey(check.id()));
        if (!problems.isEmpty()) {
            int more = problems.size() - PROBLEMS_SHOWN;
            throw new UsageError(
                    "the exercise cannot be imported:"
                            + problems.stream()
                                    .limit(PROBLEMS_SHOWN)
                                    .map(problem -> "\n  " + problem)
                                    .collect(Collectors.joining())
                            + (more > 0 ? "\n  and " + more + " more" : "")
                            + "\nCorrect the reference or the test, or remove the test. Each test runs alone, and has no files but its resources.");
        }
    }

    private static String reason(Ending ending, CheckInfo check) {
        String place = ending.testPlace().isEmpty()
                ? check.type().getSimpleName() + ".java, in " + check.method().getName()
                : ending.testPlace();
        return Harmless.line(ending.message().strip().replaceAll("\\s+", " "), MESSAGE_CHARS_MAX) + " (at "
                + Harmless.line(place, MESSAGE_CHARS_MAX) + ")";
    }

    /** A test that passes on the starter may still inspect it. Only one that passes without any class is worthless. */
    private void tryStarter(CompiledSubject compiled) {
        LinkedSubject starter = bench.link(compiled);
        LinkedSubject nothing = bench.link(compiled.with(new TreeMap<>()));
        CallLimits limits = CallLimits.times(limitFactor());
        for (CheckInfo check : List.copyOf(checks.keySet())) {
            Ending ending = bench.run(starter, check, 1, limits).ending();
            if (ending.kind() == Kind.NOT_COMPILED) {
                missingInStarter.add(ending.message());
            } else if (ending.kind() == Kind.PASSED
                    && bench.run(nothing, check, 1, limits).ending().kind() == Kind.PASSED) {
                leftOut.put(check.id(), "it passes without the learner's classes");
                checks.remove(check);
            } else if (ending.kind() == Kind.PASSED) {
                passedByStarter.add(check.id());
            }
        }
    }

    private int limitFactor() {
        double share = (double) checks.values().stream().mapToLong(Usage::steps).sum() / Limits.STEPS_OF_GRADE;
        for (Usage used : checks.values()) {
            share = Math.max(
                    share,
                    Math.max(
                            (double) used.stepsOfCallMax() / Limits.STEPS_OF_CALL,
                            (double) used.callsOfCaseMax() / Limits.CALLS_OF_CHECK));
        }
        return (int) Math.max(1, Math.ceil(share * TrialBench.HEADROOM));
    }
}
