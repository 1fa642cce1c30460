package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.IsolationOption;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.UserCache;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.gradebook.reading.SubmittedLabDetector;
import gossipkit.grading.importer.suggest.ComparedSubmissions;
import gossipkit.grading.instructor.batch.BatchOrder;
import gossipkit.grading.instructor.batch.BatchPipeline;
import gossipkit.grading.instructor.batch.DownloadUnpacker;
import gossipkit.grading.instructor.batch.FullMarksCollector;
import gossipkit.grading.instructor.batch.LocalGraders;
import gossipkit.grading.instructor.batch.Submissions;
import gossipkit.grading.mutation.SuggestedTests;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options {@code --suggest} and {@code --submissions}, with which {@code kit report} proposes tests. */
final class SuggestOptions {

    @Option(
            names = "--suggest",
            description = "For an imported lab: run PIT, and write JUnit tests that kill its survivors into DIR/"
                    + SuggestedTests.FOLDER + ". No mark changes.")
    private boolean suggest;

    @Option(
            names = "--submissions",
            paramLabel = "DIR",
            description =
                    "With --suggest: also write tests on which submissions with full marks differ from the reference. A folder or a platform's zip, as for kit batch.")
    private Path submissions;

    @Mixin
    private IsolationOption.Unsafe unsafe;

    boolean isGiven() {
        return suggest;
    }

    boolean appliesTo(Lab lab) {
        return suggest && lab.isImported();
    }

    /** @throws UsageError if the options do not fit each other, or those labs */
    void requireFit(List<Lab> labs, Path out) {
        if (submissions == null) {
            return;
        } else if (!suggest) {
            throw new UsageError("--submissions is for suggested tests: add --suggest");
        } else if (labs.stream().filter(Lab::isImported).count() > 1) {
            throw new UsageError("--submissions holds the submissions for one lab: name it with --lab");
        } else if (!Files.isDirectory(submissions) && !DownloadUnpacker.isZip(submissions)) {
            throw new UsageError("no folder or zip \"" + submissions
                    + "\": give --submissions the folder that holds the submissions");
        }
        Submissions.requireOutside(submissions, out);
    }

    /** Grades {@code --submissions} for the imported lab, and returns the submissions with full marks. */
    ComparedSubmissions cohort(
            List<Lab> labs, Equipment equipment, Path out, long seed, Progress progress, Consumer<String> notices) {
        Optional<Lab> lab = labs.stream().filter(Lab::isImported).findFirst();
        if (submissions == null || lab.isEmpty()) {
            return ComparedSubmissions.NONE;
        }
        try (DownloadUnpacker unpacked = new DownloadUnpacker()) {
            List<Submission> all =
                    Submissions.in(unpacked.folderOf(submissions), out).all();
            new SubmittedLabDetector(all, false).confirm(lab.get());
            // The grades go to the user's cache, since they show hidden checks and a report's folder is often shared.
            Path grades = UserCache.writable(UserCache.folder().resolve("suggest"))
                    .resolve(new Sha256().add(out.toAbsolutePath().toString()).hex());
            // 0, false, false: no hints, hidden checks are not shown, and names are not made anonymous.
            BatchOrder order = new BatchOrder(
                    lab.get(),
                    submissions,
                    new RecordedFolder(grades, new Backups()),
                    Seed.of(seed),
                    "process",
                    0,
                    false,
                    false);
            FullMarksCollector fullMarks = new FullMarksCollector(lab.get());
            int cores = Runtime.getRuntime().availableProcessors();
            try (IsolatedSubjects sandbox = unsafe.start(equipment.isolated(), true);
                    BatchPipeline batch = new BatchPipeline(
                            order, fullMarks, now -> progress.ended(now.done(), now.total()), notices);
                    LocalGraders pool = BatchWorkerCommand.pool(order.isolation(), unsafe, cores, () -> {})) {
                batch.run(all, pool);
                SortedMap<String, CompiledSubject> withFullMarks = fullMarks.compile(sandbox);
                return new ComparedSubmissions(withFullMarks, all.size() - withFullMarks.size());
            }
        }
    }
}
