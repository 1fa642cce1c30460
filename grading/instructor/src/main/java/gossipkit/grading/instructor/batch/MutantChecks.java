package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs the checks of a lab on its mutants, in this process. */
public final class MutantChecks {

    private final Subjects subjects;
    private final CheckCatalogue catalogue;
    private final Suite suite;
    private final Map<KnownMutant, String> hashes = new HashMap<>();

    /** @param subjects has the mutants */
    public MutantChecks(Subjects subjects, CheckCatalogue catalogue) {
        this.subjects = subjects;
        this.catalogue = catalogue;
        this.suite = new Suite(catalogue, SuiteSettings.outcomesOnly());
    }

    CheckCatalogue catalogue() {
        return catalogue;
    }

    /**
     * The ids of those of the checks that the mutant fails, in their order.
     *
     * @throws GraderFault if it cannot be graded
     */
    List<String> failed(KnownMutant mutant, List<CheckInfo> checks, long seed) {
        try (LoadedSubject subject = subjects.load(subjects.mutant(mutant).sources())) {
            return suite.run(subject, seed, checks, Progress.NONE).checks().stream()
                    .filter(result -> result.outcome() == Outcome.FAILED || result.outcome() == Outcome.CRASHED)
                    .map(result -> result.check().id())
                    .toList();
        } catch (Ungradable why) {
            if (why.verdict() != Verdict.NOT_COMPILED) {
                throw why.asFault();
            }
            return List.of();
        }
    }

    /** The hash of the reference with that mistake in it. */
    String hash(KnownMutant mutant) {
        return hashes.computeIfAbsent(mutant, any -> {
            try {
                return subjects.mutants().sources(mutant).codeHash();
            } catch (Ungradable why) {
                throw why.asFault();
            }
        });
    }
}
