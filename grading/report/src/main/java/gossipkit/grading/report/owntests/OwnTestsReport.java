package gossipkit.grading.report.owntests;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.owntests.OwnTestResult;
import gossipkit.grading.core.owntests.TestResults;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.Ungradable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The grade of somebody's own tests.
 *
 * @param kit the kit's version
 * @param lab whose class is tested
 * @param subject the last part of the tests' path, harmless
 * @param seed what properties were tried with
 * @param isolation where the tests ran
 * @param verdict whether they could be graded
 * @param reason why not
 * @param results what came of each test
 * @param mutants all of them, in the order of their catalogue; none if nothing was graded
 */
public record OwnTestsReport(
        String kit,
        Lab lab,
        String subject,
        long seed,
        Isolation isolation,
        Verdict verdict,
        Optional<String> reason,
        TestResults results,
        List<MutantScore> mutants) {

    /**
     * What is said of one mutant.
     *
     * @param mutant which one
     * @param checks how many of the kit's own checks kill it, if that was counted
     * @param points what it is worth
     * @param killedBy the names of the tests that kill it
     * @param reachedBy those of the other tests to which it gives another answer than the reference
     * @param disputedIn those of the tests whose kill does not count, because wrong tests contradict them
     */
    public record MutantScore(
            KnownMutant mutant,
            OptionalInt checks,
            Points points,
            List<String> killedBy,
            List<String> reachedBy,
            List<String> disputedIn) {

        /** What learners read. If they have the reference, the title is the changed line, unless names are hidden. */
        public String label() {
            return mutant.lab().isTestsOnly() && !mutant.title().isEmpty() ? mutant.title() : mutant.id();
        }

        /** Whether its points are earned. */
        public boolean isKilled() {
            return !killedBy.isEmpty();
        }

        /** Whether it survives although a test has got another answer from it. */
        public boolean isOnlyReached() {
            return !isKilled() && disputedIn.isEmpty() && !reachedBy.isEmpty();
        }
    }

    /**
     * What is said of one rule.
     *
     * @param mutants those that break it
     */
    public record RuleScore(Rule rule, List<MutantScore> mutants) {

        /** How many of them are killed. */
        public long killed() {
            return mutants.stream().filter(MutantScore::isKilled).count();
        }

        /** How many survive although a test has got another answer from them. */
        public long onlyReached() {
            return mutants.stream().filter(MutantScore::isOnlyReached).count();
        }

        /** Whether any test has got another answer from any of them. */
        public boolean isTouched() {
            return killed() + onlyReached() > 0
                    || mutants.stream().anyMatch(one -> !one.disputedIn().isEmpty());
        }
    }

    /** The version of {@code tests.json}. */
    public static final int SCHEMA = 1;

    /** What whoever kills every mutant gets. */
    public static final Points MAX = Points.of(100);

    private static final int NAME_CHARS_MAX = 150;

    /** The report on tests that could not be run. */
    public static OwnTestsReport notGraded(Lab lab, Ungradable why, long seed, Isolation isolation) {
        return new OwnTestsReport(
                KitVersion.text(),
                lab,
                harmless(why.subject()),
                seed,
                isolation,
                why.verdict(),
                Optional.of(Harmless.block(why.reason())),
                TestResults.NONE,
                List.of());
    }

    /** On a platform, learners can upload again, so a damaged or ambiguous upload scores 0, as for code. */
    public OwnTestsReport forUpload() {
        return verdict.hasScore() || verdict == Verdict.GRADER_ERROR
                ? this
                : new OwnTestsReport(kit, lab, subject, seed, isolation, Verdict.NOT_FOUND, reason, results, mutants);
    }

    /** A name that a learner has chosen, safe to print. */
    public static String harmless(String name) {
        return Harmless.line(name, NAME_CHARS_MAX);
    }

    /** The tests that have run, by name. */
    public List<OwnTestResult> tests() {
        return results.tests();
    }

    /** The rules that have mutants, in the order of the instructions. */
    public List<RuleScore> rules() {
        return citable()
                .map(rule -> new RuleScore(
                        rule,
                        mutants.stream()
                                .filter(score -> score.mutant().rule().equals(rule.id()))
                                .toList()))
                .filter(score -> !score.mutants().isEmpty())
                .toList();
    }

    /** A mutant cites a detailed rule in a short lab only if no sentence of the page is broken, but a course's own check. */
    private Stream<Rule> citable() {
        return Stream.concat(lab.rulesInForce().stream(), lab.rules().stream()).distinct();
    }

    /** The same for a learner who may hand in again: a mutant has only its rule and a number, such as {@code V1-2}. */
    public OwnTestsReport withoutMutantNames() {
        Map<String, String> numbers = new HashMap<>();
        List<MutantScore> numbered = new ArrayList<>();
        Map<String, Integer> counts = new HashMap<>();
        List<String> order = citable().map(Rule::id).toList();
        Comparator<MutantScore> byRule =
                Comparator.comparing(score -> order.indexOf(score.mutant().rule()));
        for (MutantScore score : mutants.stream().sorted(byRule).toList()) {
            String rule = score.mutant().rule();
            // An imported lab has no rules.
            String prefix = order.contains(rule) ? rule : "mutant";
            String id = prefix + "-" + counts.merge(prefix, 1, Integer::sum);
            numbers.put(score.mutant().id(), id);
            KnownMutant nameless = new KnownMutant(lab, id, "", rule, "", "", "", "");
            numbered.add(new MutantScore(
                    nameless, score.checks(), score.points(), score.killedBy(), score.reachedBy(), score.disputedIn()));
        }
        UnaryOperator<List<String>> renamed =
                ids -> ids.stream().map(numbers::get).toList();
        List<OwnTestResult> tests = tests().stream()
                .map(test -> new OwnTestResult(
                        test.name(),
                        test.fault(),
                        renamed.apply(test.kills()),
                        renamed.apply(test.reaches()),
                        test.wrongRows(),
                        test.contradictedBy(),
                        renamed.apply(test.disputed())))
                .toList();
        return new OwnTestsReport(
                kit,
                lab,
                subject,
                seed,
                isolation,
                verdict,
                reason,
                new TestResults(tests, results.leftOut(), results.remarks(), results.unrelated()),
                List.copyOf(numbered));
    }

    /** How many tests have a fault. */
    public long wrong() {
        return tests().stream().filter(test -> test.fault().isPresent()).count();
    }

    /** Whether all tests ran on the mutants, and the kit saw the answers. Only then can it call a rule untouched. */
    public boolean knowsAllAnswers() {
        return wrong() + results.testsLeftOut() == 0 && !lab.isImported();
    }

    /** Whether the kit saw the mutants of that rule answer the tests that count as the reference does. */
    boolean isUntouched(RuleScore rule) {
        return !rule.isTouched() && !lab.isImported();
    }

    /** Whether mutants that the given tests kill earn nothing. */
    boolean countsOnlyMissedMutants() {
        return lab.isImported();
    }

    /** How many mutants are not killed only because tests contradict each other. */
    public long disputed() {
        return mutants.stream()
                .filter(one -> !one.isKilled() && !one.disputedIn().isEmpty())
                .count();
    }

    /** The shares of the killed mutants, rounded once. */
    public Points score() {
        ToIntFunction<MutantScore> shares = mutant -> MutantPoints.shares(mutant.checks());
        return MutantPoints.worth(
                mutants.stream().filter(MutantScore::isKilled).mapToInt(shares).sum(),
                mutants.stream().mapToInt(shares).sum());
    }

    /** Whether the tests have run in a lab where no mutant counts, so that there are no points to earn. */
    public boolean lacksMutants() {
        return verdict == Verdict.GRADED && mutants.isEmpty();
    }

    /** How many mutants are killed. */
    public long killed() {
        return mutants.stream().filter(MutantScore::isKilled).count();
    }
}
