package gossipkit.grading.importer.migration;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.imported.CheckLimits;
import gossipkit.grading.core.imported.CheckSandbox;
import gossipkit.grading.core.imported.LimitFactor;
import gossipkit.grading.core.imported.LinkedSubject;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectSources;
import gossipkit.grading.core.imported.TestClassRun;
import gossipkit.grading.core.lab.CardNode;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.LabCard;
import gossipkit.grading.core.lab.ProjectJar;
import gossipkit.grading.core.sandbox.HostGone;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.testrunner.CallLimits;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import gossipkit.grading.remote.testrunner.CheckAnswer.Usage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds {@code strictLimits} to a {@code lab.yaml} of release 1.5.0 or earlier. Such a lab graded speed if the teacher
 * had raised {@code limitFactor} above what the reference needs.
 *
 * @param folder has the lab as a project
 */
record StrictLimitsKey(CourseFolder course, String lab, Path folder) {

    /** Returns the line that it has added; empty if the key is there, or the lab must be repaired first. */
    Optional<String> add(JavaRelease release) throws IOException {
        Path file = folder.resolve("lab.yaml");
        String text = TextFile.read(file);
        CardNode card = CardNode.read(file.toString(), text);
        CardNode imported = card.get("exercise").get("imported");
        if (imported.find(CheckLimits.STRICT_KEY).isPresent()) {
            return Optional.empty();
        }
        String line;
        try {
            boolean isRaised = LabCard.read(card, ProjectJar.of(Map.of())).limitFactor() > 1;
            line = CheckLimits.STRICT_KEY + ": " + (isRaised && exceedsNeedsOfReference(release));
        } catch (UsageError reportedWhenTheLabIsBuilt) {
            // The command may be the lab import --update that repairs the lab.
            return Optional.empty();
        }
        AtomicFiles.replace(file, imported.withFirstEntry(text, line));
        return Optional.of(line);
    }

    private boolean exceedsNeedsOfReference(JavaRelease release) {
        ProjectSources sources = ProjectSources.of(course, lab, folder);
        Lab built = ProjectBuild.lab(sources, release);
        try (CheckSandbox sandbox = new CheckSandbox(built);
                LinkedSubject.Sandbox process = sandbox.open(new Budget())) {
            LinkedSubject reference = new LinkedSubject(
                    new Subjects().compile(new SubjectSources("the reference", built, sources.reference())),
                    Optional.of(process));
            CallLimits limits = CallLimits.times(built.limitFactor());
            List<Usage> used = new ArrayList<>();
            for (CheckInfo check : CheckCatalogue.unverified(built).checks()) {
                // Run with seed 1, and with 0 tries to shrink a failure.
                CheckAnswer answer = new TestClassRun(check, reference, process, 1, limits).answer(0);
                if (answer.ending().kind().isCutOff()) {
                    return false;
                }
                used.add(answer.usage());
            }
            return built.limitFactor() > LimitFactor.neededFor(used);
        } catch (HostGone hangs) {
            return false;
        } catch (Ungradable why) {
            // The first grade reports what is wrong with the reference.
            why.requireSubjectAtFault();
            return false;
        }
    }
}
