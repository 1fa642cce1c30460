package gossipkit.grading.mutation;

import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.SourceNormalizer;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Caches PIT's results for each reference and variant, until its code or the checks change. */
final class PitCache {

    private final KitFolder kit;

    /** @param text the hash of the sources with their comments and layout, which the line numbers depend on */
    private record Kept(String text, PitResults results) {}

    /** What PIT's score leaves out. */
    record Unscored(List<UnmutatedMethod> methods, List<PitMutation> mutants) {}

    /** @throws gossipkit.grading.core.base.UsageError if there is no cache to write to */
    PitCache(KitFolder kit) {
        ResultStore.cache(kit);
        this.kit = kit;
    }

    Optional<PitResults> find(PitTarget target) {
        return store(target)
                .find(target.name(), target.sources().codeHash(), Kept.class)
                .flatMap(kept -> kept.text().equals(textHash(target))
                        ? Optional.of(kept.results())
                        : renumbered(kept.results(), target));
    }

    void put(PitTarget target, PitResults results) {
        store(target).put(target.name(), target.sources().codeHash(), new Kept(textHash(target), results));
    }

    /** What the score leaves out does not depend on the checks, so it has a file of its own. */
    Unscored unscored(PitTarget target) {
        Path file = ResultStore.inCache(kit, target.lab(), "unscored");
        return new ResultStore(file, "", KitVersion.text() + PitMutants.MUTATORS)
                .get(target.name(), textHash(target), Unscored.class, () -> {
                    PitRun run = findMutations(target);
                    return new Unscored(run.unmutated(), new PitResults(run.mutations()).unchanged());
                });
    }

    /** Compiles the target and finds its mutations, but runs no check on them. */
    PitRun findMutations(PitTarget target) {
        return Ungradable.orFault(() -> new PitRun(new Subjects(kit), target.sources()));
    }

    /** The target's cache file. The file exists once PIT has run on the target, even if the results are stale. */
    Path file(PitTarget target) {
        return ResultStore.inCache(kit, target.lab(), target.name());
    }

    /** Updates the line numbers, after an edit that has changed only comments or layout. */
    private Optional<PitResults> renumbered(PitResults results, PitTarget target) {
        return results.movedTo(findMutations(target).mutations());
    }

    private static String textHash(PitTarget target) {
        return SourceNormalizer.hash(target.sources().files());
    }

    private ResultStore store(PitTarget target) {
        String checks = Fingerprint.ofChecks(target.lab(), true) + KitVersion.text() + PitMutants.MUTATORS;
        return new ResultStore(file(target), "", checks);
    }
}
