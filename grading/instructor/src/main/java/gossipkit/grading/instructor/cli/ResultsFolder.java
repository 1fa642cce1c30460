package gossipkit.grading.instructor.cli;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.gradebook.export.ExportRecord;
import gossipkit.grading.gradebook.export.MarkExport;
import gossipkit.grading.gradebook.export.MarkRecord;
import gossipkit.grading.instructor.batch.OptionsFolder;
import gossipkit.grading.instructor.batch.ResultsFormat;
import gossipkit.grading.instructor.clones.SeenCommits;
import gossipkit.grading.instructor.collect.Deliveries;
import gossipkit.grading.instructor.exam.Hunt;
import gossipkit.grading.instructor.migration.ResultTables;
import gossipkit.grading.instructor.migration.ResultsMigration;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Decides whether a run may write its results into a folder, which is for one lab and one kind of work. */
record ResultsFolder(RecordedFolder files, Work work) {
    private static final String HEADER_OF_GRADES = "\\W*name\\W+score\\W[^\n]*folder";
    private static final String HEADER_OF_TESTS = "\\W*name\\W+score\\W+killed\\W+tests\\W+wrong\\W";

    private static final List<String> RECORDS = List.of(
            OptionsFolder.NAME,
            "private",
            MarkRecord.FILE,
            ExportRecord.FILE,
            "hand-ins.csv",
            "code-with-days.csv",
            SeenCommits.FILE,
            Deliveries.FILE,
            Deliveries.FOLDER);

    Path out() {
        return files.path();
    }

    /** @throws UsageError if the run would replace other marks or somebody else's file, or write into a handout */
    void requireUsableFor(Lab lab) {
        Path out = out();
        ResultsFormat.requireKnown(out);
        HandoutGuard.requireOutside(out);
        if (ResultsMigration.hasResults(out)) {
            storedWork().filter(stored -> stored != work).ifPresent(stored -> {
                throw taken(
                        stored == Work.HUNT
                                ? "a hunt"
                                : "the grades of " + stored.name().toLowerCase(Locale.ROOT));
            });
            String storedLab = ResultsMigration.labOf(out, lab);
            if (!storedLab.equals(lab.id())) {
                throw taken("the results of the lab " + storedLab + ", not of " + lab);
            }
        } else {
            files.requireFree(RECORDS);
            files.requireFree(reportFolders());
            // Cached grades may be copied here. Their names are hashes, so they replace nobody's file.
            if (!Files.isDirectory(out.resolve("kept"))) {
                files.requireFree(List.of("kept"));
            }
        }
    }

    /**
     * Call it after the migration.
     *
     * @throws UsageError if somebody else's file has the name of a table or of a file to upload
     */
    void requireOwnFiles() {
        files.requireFree(ResultTables.of(work));
        files.requireFree(MarkExport.UPLOADS);
    }

    /** @throws UsageError if the run would replace that table, which it reads */
    void requireSpared(Path table) {
        if (ResultTables.of(work).stream().map(out()::resolve).anyMatch(file -> isSame(file, table))) {
            throw new UsageError("nothing written: this run would replace " + table + ". Move it out of " + out());
        }
    }

    private static boolean isSame(Path file, Path table) {
        try {
            return Files.exists(file) && Files.isSameFile(file, table);
        } catch (IOException e) {
            throw new UsageError("cannot read " + table + ": " + FileErrors.reason(e), e);
        }
    }

    private Optional<Work> storedWork() {
        if (hasGrades(HEADER_OF_GRADES)) {
            return Optional.of(hasGrades(HEADER_OF_TESTS) ? Work.TESTS : Work.CODE);
        }
        return Hunt.isIn(out()) ? Optional.of(Work.HUNT) : Optional.empty();
    }

    private boolean hasGrades(String header) {
        return TextFile.begins(out().resolve(ResultTables.GRADES), header);
    }

    private List<String> reportFolders() {
        return work == Work.HUNT ? List.of("learners") : List.of("reports", "earlier-reports");
    }

    private UsageError taken(String content) {
        return new UsageError(
                out() + " has " + content + ": name another folder" + (work == Work.HUNT ? "" : " with --out"));
    }
}
