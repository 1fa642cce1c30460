package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.exam.OwnTestsReport.MutantScore;
import gossipkit.grading.instructor.exam.OwnTestsReport.OwnTest;
import gossipkit.grading.remote.host.Limits;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Learners' own tests, graded by the known mutants: a test must pass on every right implementation, and earns points
 * for the mutants on which it fails.
 *
 * <p><b>What a test knows.</b> Nothing but what an implementation does. The implementation runs in a process of its
 * own, and the tests in another. What a test makes by the constructor of the lab's class is a stand-in, the same for all
 * implementations, and each call on it goes through the grader. What comes back is a result of the vocabulary, or one
 * of three exceptions without a stack ({@link gossipkit.grading.remote.disguise}). What the rules leave free is left to
 * chance: the order of actions, the names of timers, and all that an implementation draws from its random stream. That
 * stream grows from the test's own and from a secret number ({@link Rounds}), which is another one for each version of
 * the tests. Nobody tells the tests' process which implementation it calls, and the order is secret. What a test may
 * use is listed besides ({@link gossipkit.tests.purity.ForbiddenApi#forTests}): no reflection, no files, no clock.
 *
 * <p><b>What a cheat can still do.</b> The rules sometimes leave an implementation no choice: with a single peer, there
 * is nobody else to ping. What the reference does then is the same in each run. An author who may try as often as he
 * likes can read it in the reports, and write tests that demand exactly that. They are right tests, although nobody
 * thought about the rules. Only a limit on the number of reports helps against that.
 *
 * <p>The outcome of a test comes out of the process that it runs in. A test that got round the list could send any
 * outcome, but would have to tell the right implementations from the mutants all the same. Tossing a coin is of no use:
 * sets have a fixed order in each round, random streams are the same for all implementations, and a test that passes
 * once and fails once under the same stream scores nothing.
 */
public final class OwnTestsGrader {

    private final Lab lab;
    private final List<KnownMutant> known;
    private final MutantPoints points;
    private final Implementations implementations;

    /**
     * @param kit has a reference, variants and mutants
     * @throws UsageError if it has no mutants of that lab
     */
    public OwnTestsGrader(KitFolder kit, Lab lab) {
        this(kit, lab, KnownMutants.forOwnTests(lab, new KnownMutants(kit).list()));
    }

    /** Grades by these mutants alone. */
    OwnTestsGrader(KitFolder kit, Lab lab, List<KnownMutant> mutants) {
        this.lab = lab;
        this.points = MutantPoints.of(kit);
        this.known = mutants.stream().filter(points::counts).toList();
        this.implementations = new Implementations(kit, lab);
        if (known.isEmpty()) {
            throw new UsageError("the lab " + lab + " has no mutants to grade tests by: see kit mutants -h");
        }
    }

    /**
     * Grades tests of its lab.
     *
     * @param seed rules what properties are tried with
     * @param progress told about each run that is done
     */
    public OwnTestsReport grade(SubjectSources sources, long seed, IsolatedTests isolated, Progress progress) {
        try {
            List<OwnTest> tests = run(sources, known.stream().map(implementations::of), seed, isolated, progress);
            return report(sources.name(), seed, isolated, tests);
        } catch (Ungradable why) {
            return OwnTestsReport.notGraded(lab, why, seed, isolated.isolation());
        }
    }

    /** Changes whenever something does that tests run on. */
    String hash() {
        return implementations.hash(known);
    }

    /**
     * Runs tests on the right implementations, and on one class with a known mistake.
     *
     * @param mistaken of the kit's own
     * @throws Ungradable if the tests cannot be run
     */
    public List<OwnTest> tryOn(
            SubjectSources sources, SubjectSources mistaken, KnownMutant mistake, long seed, IsolatedTests isolated)
            throws Ungradable {
        return run(
                sources, Stream.of(implementations.of(mistaken, Optional.of(mistake))), seed, isolated, Progress.NONE);
    }

    /** @param wrong made only once the tests have compiled */
    private List<OwnTest> run(
            SubjectSources sources, Stream<Implementation> wrong, long seed, IsolatedTests isolated, Progress progress)
            throws Ungradable {
        CompiledTests tests = isolated.compile(sources);
        Collection<String> names = names(tests, isolated);
        Rounds rounds = Rounds.of(sources, implementations.reference(), seed);
        List<Implementation> mutants = wrong.toList();
        Results results =
                new OwnTestsRun(isolated, tests, rounds, implementations.right(), mutants, progress).run(names);
        return names.stream().map(test -> test(test, mutants, results)).toList();
    }

    private static Collection<String> names(CompiledTests tests, IsolatedTests isolated) throws Ungradable {
        Collection<String> names = isolated.names(tests);
        if (names.isEmpty() || names.size() > Limits.TESTS) {
            String found = names.isEmpty() ? "no test" : names.size() + " tests";
            throw new Ungradable(
                    Verdict.NOT_FOUND,
                    tests.name(),
                    found + " in " + tests.name() + ": from 1 to " + Limits.TESTS + " can be graded");
        }
        return names;
    }

    /** The report on tests that have run, by what mutants are worth now. */
    OwnTestsReport report(String name, long seed, IsolatedTests isolated, List<OwnTest> tests) {
        Map<String, Points> worth = points.of(known);
        List<MutantScore> scores = known.stream()
                .map(mutant -> new MutantScore(
                        mutant, points.checks(mutant), worth.get(mutant.id()), killers(mutant.id(), tests)))
                .toList();
        return new OwnTestsReport(
                KitVersion.text(),
                lab,
                OwnTestsReport.harmless(name),
                seed,
                isolated.isolation(),
                Verdict.GRADED,
                Optional.empty(),
                tests,
                scores);
    }

    private static OwnTest test(String name, List<Implementation> mutants, Results results) {
        Optional<Fault> fault = results.fault(name);
        List<String> kills = mutants.stream()
                .filter(mutant -> fault.isEmpty() && results.kills(name, mutant))
                .map(mutant -> mutant.mutant().orElseThrow().id())
                .toList();
        return new OwnTest(OwnTestsReport.harmless(name), fault, kills);
    }

    private static List<String> killers(String mutant, List<OwnTest> tests) {
        return tests.stream()
                .filter(test -> test.kills().contains(mutant))
                .map(OwnTest::name)
                .toList();
    }
}
