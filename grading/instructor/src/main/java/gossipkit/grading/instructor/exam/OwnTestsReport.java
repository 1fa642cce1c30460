package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.Ungradable;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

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
 * @param tests all of them, by name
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
        List<OwnTest> tests,
        List<MutantScore> mutants) {

    /**
     * What is said of one test.
     *
     * @param name its class and method, harmless
     * @param fault why it scores nothing, if so
     * @param kills the ids of the mutants that it kills; none if it has a fault
     */
    public record OwnTest(String name, Optional<Fault> fault, List<String> kills) {

        /** Copies the list. */
        public OwnTest {
            kills = List.copyOf(kills);
        }
    }

    /**
     * What is said of one mutant.
     *
     * @param mutant which one
     * @param checks how many of the kit's own checks kill it, if that was counted
     * @param points what it is worth
     * @param killedBy the names of the tests that kill it
     */
    public record MutantScore(KnownMutant mutant, OptionalInt checks, Points points, List<String> killedBy) {

        /** Copies the list. */
        public MutantScore {
            killedBy = List.copyOf(killedBy);
        }

        /** Whether its points are earned. */
        public boolean isKilled() {
            return !killedBy.isEmpty();
        }
    }

    /** The version of {@code tests.json}. */
    public static final int SCHEMA = 1;

    /** What whoever kills every mutant gets. */
    public static final Points MAX = Points.of(100);

    private static final int NAME_CHARS_MAX = 150;

    /** Copies the lists. */
    public OwnTestsReport {
        tests = List.copyOf(tests);
        mutants = List.copyOf(mutants);
    }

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
                List.of(),
                List.of());
    }

    /** A name that a learner has chosen, safe to print. */
    static String harmless(String name) {
        return Harmless.line(name, NAME_CHARS_MAX);
    }

    /** How many tests have a fault. */
    public long wrong() {
        return tests.stream().filter(test -> test.fault().isPresent()).count();
    }

    /** The points of all mutants that are killed. */
    public Points score() {
        return mutants.stream()
                .filter(MutantScore::isKilled)
                .map(MutantScore::points)
                .reduce(Points.ZERO, Points::plus);
    }

    /** How many mutants are killed. */
    public long killed() {
        return mutants.stream().filter(MutantScore::isKilled).count();
    }
}
