package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.List;

/** Makes the report of a lab. Its known mutants are graded only if something has changed since the last time. */
public final class LabReports {

    private static final String MATRIX = "known mutants";

    private final KitFolder kit;
    private final ResultCache cache;
    private final KnownMutants mutants;

    /** @throws gossipkit.grading.core.base.UsageError if the kit has no mutants */
    public LabReports(KitFolder kit, ResultCache cache) {
        this.kit = kit;
        this.cache = cache;
        this.mutants = new KnownMutants(kit);
        mutants.module();
    }

    /** @param progress told about each mutant that is graded */
    public InstructorReport of(Lab lab, MutantRun run, PitFindings pit, Progress progress) {
        SubjectSources reference = PitTarget.reference(lab, kit).sources();
        List<KnownMutant> known = KnownMutants.of(lab, mutants.list());
        try {
            String fingerprint = fingerprint(reference, known, run);
            KillMatrix matrix = cache.read(lab, MATRIX, fingerprint, CachedMatrix.class)
                    .map(CachedMatrix::matrix)
                    .orElseGet(() -> {
                        KillMatrix graded = run.run(known, progress);
                        cache.write(lab, MATRIX, fingerprint, CachedMatrix.of(graded));
                        return graded;
                    });
            return InstructorReport.of(matrix, pit, reference, mutants);
        } catch (Ungradable why) {
            throw why.asFault();
        }
    }

    private String fingerprint(SubjectSources reference, List<KnownMutant> known, MutantRun run) throws Ungradable {
        Lab lab = reference.lab();
        Sha256 hash = new Sha256()
                .addPart(Fingerprint.of(lab))
                .addPart(Fingerprint.ofSuite())
                .addPart(run.seedText())
                .addPart(reference.codeHash());
        for (KnownMutant mutant : known) {
            hash.addPart(mutant.toString()).addPart(mutants.sources(mutant).codeHash());
        }
        return hash.hex();
    }
}
