package gossipkit.grading.instructor.authoring;

import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.LoadedSubject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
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

    /** Returns the first seed with which the mutant passes its item. */
    Optional<Long> survivingSeed(KnownMutant mutant, LoadedSubject subject) {
        Optional<Item> item = checks.lab().item(mutant.declared());
        List<CheckInfo> candidates = new ArrayList<>(item.map(checks::of).orElse(List.of()));
        if (mayShowAnotherClassicMistake(candidates)) {
            noticed.addAll(grader.grade(subject, firstSeed, item).classicMistakes());
        }
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            Optional<CheckInfo> killer = grader.firstKiller(subject, seed, candidates);
            if (killer.isEmpty()) {
                return Optional.of(seed);
            }
            // The check that killed it last usually does so again.
            candidates.remove(killer.get());
            candidates.add(0, killer.get());
        }
        return Optional.empty();
    }

    /** Returns whether a report told one of the mutants so far that it makes this mistake. */
    boolean hasNoticed(ClassicMistake mistake) {
        return noticed.contains(mistake);
    }

    private boolean mayShowAnotherClassicMistake(List<CheckInfo> candidates) {
        return checks.lab().classicMistakes().stream()
                .filter(mistake -> !hasNoticed(mistake))
                .anyMatch(mistake -> candidates.stream().map(CheckInfo::id).anyMatch(mistake.checks()::contains));
    }
}
