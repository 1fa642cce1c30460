package gossipkit.grading.instructor;

import gossipkit.grading.CodeSources;
import gossipkit.grading.GraderFault;
import gossipkit.grading.Resource;
import gossipkit.grading.Sha256;
import gossipkit.grading.grade.Grader;
import gossipkit.grading.lab.Lab;
import gossipkit.grading.mutation.KillMatrix;
import gossipkit.grading.mutation.MutantRun;
import gossipkit.grading.subject.KitFolder;
import gossipkit.grading.subject.KnownMutant;
import gossipkit.grading.subject.KnownMutants;
import gossipkit.grading.subject.SubjectSources;
import gossipkit.grading.subject.Ungradable;
import gossipkit.grading.suite.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Makes the report of a lab. Its known mutants are graded only if something has changed since the last time. */
public final class LabReports {

    private static final String MATRIX = "known mutants";

    private final KitFolder kit;
    private final ResultCache cache;
    private final KnownMutants mutants;

    /** @throws gossipkit.grading.UsageError if the kit has no mutants */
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
                .addPart(new LabCode(kit, lab).fingerprint())
                .addPart(Resource.text(Lab.class, "/gossipkit/tests/" + lab + "/lab.yaml"))
                .addPart(run.seedText())
                .addPart(reference.files().toString());
        addGrader(hash);
        for (KnownMutant mutant : known) {
            hash.addPart(mutant.toString())
                    .addPart(mutants.sources(mutant.id()).files().toString());
        }
        return hash.hex();
    }

    private static void addGrader(Sha256 hash) {
        try {
            for (Class<?> module : List.of(Grader.class, MutantRun.class)) {
                CodeSources.read(CodeSources.of(module), root -> {
                    for (Map.Entry<String, Path> file : CodeSources.filesIn(root.resolve("gossipkit/grading"))
                            .entrySet()) {
                        hash.addPart(file.getKey()).addPart(Files.readAllBytes(file.getValue()));
                    }
                });
            }
        } catch (IOException e) {
            throw new GraderFault("the kit's own classes cannot be read: " + e.getMessage(), e);
        }
    }
}
