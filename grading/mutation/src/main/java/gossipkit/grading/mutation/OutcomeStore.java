package gossipkit.grading.mutation;

import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.submission.KnownMutant;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The outcomes of a lab's checks on its written mutants with one seed, by the mutant's code and the check. A cache file
 * holds what has run here. The kill matrix, the score under a marking and the order of killers are queries of it.
 */
public final class OutcomeStore {

    private final MutantRun run;
    private final long seed;
    private final ResultStore cache;

    public OutcomeStore(Path file, MutantRun run, long seed) {
        this.run = run;
        this.seed = seed;
        this.cache = new ResultStore(
                file,
                "",
                Fingerprint.ofOutcomes(run.catalogue().lab())
                        + FailureRecord.hashOfIds(run.catalogue().checks().stream()));
    }

    MutantFailures known(KnownMutant mutant) {
        return Optional.of(cache)
                .filter(store -> !store.isEmpty())
                .flatMap(store -> store.find(mutant.id(), run.codeHash(mutant), MutantFailures.class))
                .orElse(MutantFailures.NONE);
    }

    /** The outcomes that the file had when it was read, even for other code or checks. */
    Optional<MutantFailures> earlier(KnownMutant mutant) {
        return cache.findEarlier(mutant.id(), MutantFailures.class);
    }

    void add(KnownMutant mutant, MutantFailures found) {
        cache.put(mutant.id(), run.codeHash(mutant), known(mutant).plus(found));
    }

    public boolean has(KnownMutant mutant, List<CheckInfo> checks) {
        return known(mutant).missing(checks).isEmpty();
    }

    /** The outcomes of those checks alone. Runs the checks that have none yet. */
    MutantFailures of(KnownMutant mutant, List<CheckInfo> checks) {
        if (!has(mutant, checks)) {
            add(mutant, run.check(mutant, known(mutant).missing(checks), seed));
        }
        return known(mutant).only(checks);
    }

    /** The ids of those of the checks that the mutant fails. */
    public List<String> failed(KnownMutant mutant, List<CheckInfo> checks) {
        return of(mutant, checks).failed();
    }
}
