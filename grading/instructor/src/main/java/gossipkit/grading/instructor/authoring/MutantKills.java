package gossipkit.grading.instructor.authoring;

import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.LoadedSubject;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Finds out whether mutants are killed by the items that they declare, with each of several seeds. */
final class MutantKills {

    private final CheckCatalogue checks;
    private final Grader grader;
    private final long firstSeed;
    private final int seeds;
    private final Set<ClassicMistake> noticed = new HashSet<>();

    MutantKills(CheckCatalogue checks, long firstSeed, int seeds) {
        this.checks = checks;
        this.grader = new Grader(checks, SuiteSettings.outcomesOnly());
        this.firstSeed = firstSeed;
        this.seeds = seeds;
    }

    /** Returns what is wrong with the mutant, if anything. Only its item is graded: {@code kit mutants} grades all. */
    Optional<String> flawOf(KnownMutant mutant, LoadedSubject subject) {
        if (mutant.bonus() && failsOutsideTheBonus(subject)) {
            return Optional.of("it also fails outside the bonus");
        }
        Optional<CheckInfo> killer = Optional.empty();
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            // The check that killed it last usually does so again, and costs far less than the whole item.
            if (killer.isEmpty() || !isKill(grader.outcomeOf(subject, seed, killer.get()))) {
                killer = firstKiller(subject, mutant.declared(), seed);
            }
            if (killer.isEmpty()) {
                return Optional.of("it passes " + mutant.declared() + " with seed " + seed);
            }
        }
        return Optional.empty();
    }

    /** Returns whether a report told one of the mutants so far that it makes this mistake. */
    boolean hasNoticed(ClassicMistake mistake) {
        return noticed.contains(mistake);
    }

    private boolean failsOutsideTheBonus(LoadedSubject subject) {
        LoadedSubject base = new LoadedSubject(subject.name(), checks.lab(), subject.instances());
        return !grader.grade(base, firstSeed, Optional.empty()).failures().isEmpty();
    }

    private Optional<CheckInfo> firstKiller(LoadedSubject subject, String item, long seed) {
        GradeReport report = grader.grade(subject, seed, checks.lab().item(item));
        noticed.addAll(report.classicMistakes());
        return report.items().stream()
                .flatMap(graded -> graded.checks().stream())
                .filter(check -> isKill(check.outcome()))
                .map(CheckReport::id)
                .findFirst()
                .flatMap(checks::check);
    }

    private static boolean isKill(Outcome outcome) {
        return outcome == Outcome.FAILED || outcome == Outcome.CRASHED;
    }
}
