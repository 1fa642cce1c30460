package gossipkit.grading.mutation;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.submission.KnownMutant;
import java.util.List;

/**
 * A request to run checks on one mutant with one seed. It holds only ids, so it can go to a {@link MutantWorker}. If
 * {@code explains} is true, the grade also explains its failures.
 */
record MutantJob(String lab, boolean explains, Kind kind, String mutant, long seed, List<String> checks) {

    enum Kind {
        /** The checks of all tasks, with the first failure of the report. */
        GRADE,
        /** Each of the job's checks. */
        EACH_CHECK,
        /** The job's checks in their order, until one kills the mutant. */
        FIRST_KILLER
    }

    static MutantJob of(MutantRun run, Kind kind, KnownMutant mutant, long seed, List<CheckInfo> checks) {
        return new MutantJob(
                run.catalogue().lab().id(),
                run.explains(),
                kind,
                mutant.id(),
                seed,
                checks.stream().map(CheckInfo::id).toList());
    }

    MutantFailures runWith(MutantRun run, KnownMutant known) {
        List<CheckInfo> chosen = checks.stream()
                .map(id -> run.catalogue().check(id).orElseThrow())
                .toList();
        return switch (kind) {
            case GRADE -> run.grade(known, List.of(seed)).get(0);
            case EACH_CHECK -> run.check(known, chosen, seed);
            case FIRST_KILLER -> run.untilKilled(known, chosen, seed);
        };
    }
}
