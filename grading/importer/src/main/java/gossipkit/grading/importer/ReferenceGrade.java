package gossipkit.grading.importer;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.grade.ReferenceCheck.Loss;
import gossipkit.grading.core.imported.CheckSandbox;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The last step of an import: grades the reference like a learner's submission. Unlike {@link LabTrial}, this exercises
 * the search for the submitted files and the lab's real limits.
 */
final class ReferenceGrade {
    private static final String NAME = "the reference";

    private ReferenceGrade() {}

    /** @throws UsageError with the cause, if the reference loses a point */
    static void requireAllPoints(CheckCatalogue checks, List<ExerciseSource> reference) throws IOException {
        Lab lab = checks.lab();
        try (TemporaryFolder upload = TemporaryFolder.create("reference");
                CheckSandbox sandbox = new CheckSandbox(lab)) {
            for (ExerciseSource source : reference) {
                CodeSources.write(Map.of(source.inPackage(), Files.readAllBytes(source.file())), upload.path());
            }
            CompiledSubject compiled = new Subjects().compile(LabTrial.handedIn(NAME, lab, upload.path()));
            Optional<String> cause =
                    sandbox.failures(compiled, checks).stream().map(Loss::text).findFirst();
            if (cause.isPresent()) {
                throw refusal(cause.get());
            }
        } catch (Ungradable why) {
            why.requireSubjectAtFault();
            throw refusal(why.reason());
        }
    }

    private static UsageError refusal(String cause) {
        return new UsageError("handed in as a submission, the reference does not get 100 points: " + cause);
    }
}
