package gossipkit.grading.catalogue;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.UserCache;
import gossipkit.grading.core.compiler.IncrementalCompiler;
import gossipkit.grading.core.compiler.SubjectCompiler;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.mutants.BrokenMutant;
import gossipkit.mutants.MutantDiff;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;

/** Finds the diffs that do not fit a course's reference. Compiling them all takes seconds, so the result is cached. */
final class MisfitSearch {

    private final SubjectSources reference;
    private final SubjectCompiler compiler = new SubjectCompiler();

    MisfitSearch(Lab lab, SortedMap<String, String> reference) {
        this.reference = new SubjectSources("the reference", lab, reference);
    }

    /** The ids of those diffs that do not apply, or do not compile. */
    List<String> among(List<MutantDiff> diffs) {
        Sha256 inputs = new Sha256()
                .addPart(Fingerprint.ofKit() + " " + reference.lab().java())
                .addPart(reference.files().toString())
                .addPart(diffs.toString());
        Path cached = UserCache.writable(UserCache.folder().resolve("misfits")).resolve(inputs.hex() + ".txt");
        if (Files.notExists(cached)) {
            IncrementalCompiler incremental = compileReference();
            List<String> ids = diffs.stream()
                    .filter(diff -> !fits(diff, incremental))
                    .map(diff -> diff.header().id())
                    .toList();
            OutputFolder.writeFile(cached, String.join("\n", ids));
        }
        return TextFile.read(cached).lines().toList();
    }

    private IncrementalCompiler compileReference() {
        try {
            return IncrementalCompiler.of(reference).orElseThrow();
        } catch (Ungradable why) {
            why.requireSubjectAtFault();
            throw new UsageError(
                    "the reference of " + reference.lab() + " does not compile with the course's files in"
                            + " reference/" + reference.lab() + ":\n" + why.reason(),
                    why);
        }
    }

    private boolean fits(MutantDiff diff, IncrementalCompiler incremental) {
        try {
            SubjectSources mutant =
                    new SubjectSources(diff.header().id(), reference.lab(), diff.applyToEdited(reference.files()));
            if (incremental.compile(mutant).isEmpty()) {
                compiler.compile(mutant);
            }
            return true;
        } catch (BrokenMutant _) {
            return false;
        } catch (Ungradable why) {
            why.requireSubjectAtFault();
            return false;
        }
    }
}
