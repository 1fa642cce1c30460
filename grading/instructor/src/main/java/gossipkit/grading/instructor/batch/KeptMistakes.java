package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.submission.KnownMutant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Runs checks on mutants with the seed of a batch, and keeps the results for the next call of that batch. */
final class KeptMistakes {

    private static final String WHAT = "the mutants";

    private final MutantChecks checks;
    private final Seed seed;
    private final KeptFolder folder;
    private final String file;
    private final Runs runs;

    /** @param failed the failed checks of each run, by the mutant and the checks that were run */
    record Runs(SortedMap<String, List<String>> failed) {}

    /** Reads what an earlier call with the same suite, mutants and seed has kept in that folder. */
    KeptMistakes(MutantChecks checks, List<KnownMutant> mutants, Seed seed, KeptFolder folder) {
        this.checks = checks;
        this.seed = seed;
        this.folder = folder;
        Sha256 hash = new Sha256().addPart(Fingerprint.ofSuite());
        mutants.forEach(mutant -> hash.addPart(mutant.id()).addPart(checks.hash(mutant)));
        this.file = "mutants-" + hash.hex() + "-" + seed + ".json";
        List<String> earlier = folder.names().stream()
                .filter(name -> name.matches("mutants-[0-9a-f]+-" + seed + "\\.json"))
                .toList();
        if (!earlier.isEmpty() && !earlier.contains(file)) {
            folder.tellOutdated(WHAT);
        }
        this.runs = folder.find(file, Runs.class, WHAT).orElseGet(() -> new Runs(new TreeMap<>()));
    }

    /** As {@link MutantChecks#failed}. */
    List<String> failed(KnownMutant mutant, List<CheckInfo> some) {
        String key = key(mutant, some);
        if (!runs.failed.containsKey(key)) {
            runs.failed.put(key, checks.failed(mutant, some, seed.value()));
            folder.keep(file, runs);
        }
        return runs.failed.get(key);
    }

    /** Whether all checks were run on it. */
    boolean has(KnownMutant mutant) {
        return runs.failed.containsKey(mutant.id());
    }

    private String key(KnownMutant mutant, List<CheckInfo> some) {
        return some.equals(checks.catalogue().base())
                ? mutant.id()
                : some.stream().map(CheckInfo::id).collect(Collectors.joining(" ", mutant.id() + " ", ""));
    }
}
