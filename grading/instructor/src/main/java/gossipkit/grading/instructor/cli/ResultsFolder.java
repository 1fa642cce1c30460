package gossipkit.grading.instructor.cli;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.OwnFiles;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.gradebook.export.ExportRecord;
import gossipkit.grading.gradebook.export.MarkExport;
import gossipkit.grading.gradebook.export.MarkRecord;
import gossipkit.grading.gradebook.export.UploadRecord;
import gossipkit.grading.instructor.batch.OptionsFolder;
import gossipkit.grading.instructor.batch.ResultsFormat;
import gossipkit.grading.instructor.clones.SeenCommits;
import gossipkit.grading.instructor.cohort.ClassReportFiles;
import gossipkit.grading.instructor.exam.Hunt;
import gossipkit.grading.instructor.exam.TestsClassReport;
import gossipkit.grading.instructor.migration.ResultsMigration;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether a run may write its results into a folder, which is for one lab and one kind of work. */
record ResultsFolder(Path out, Work work) {
    private static final String GRADES = "grades.csv";
    private static final String HEADER_OF_GRADES = "\\W*name\\W+score\\W[^\n]*folder";
    private static final String HEADER_OF_TESTS = "\\W*name\\W+score\\W+killed\\W+tests\\W+wrong\\W";
    private static final String HEADER_OF_MARKS = "\\W*learner\\W+submission\\W+score\\W+final\\W+passed\\W+remark";

    private static final List<String> RECORDS = List.of(
            OptionsFolder.NAME,
            "private",
            MarkRecord.FILE,
            ExportRecord.FILE,
            UploadRecord.FILE,
            "hand-ins.csv",
            "code-with-days.csv",
            SeenCommits.FILE);

    /** @throws UsageError if the run would replace other marks or somebody else's file, or write into a handout */
    void requireUsableFor(Lab lab) {
        ResultsFormat.requireKnown(out);
        HandoutGuard.requireOutside(out);
        boolean isOfKit = ResultsMigration.hasResults(out);
        if (isOfKit) {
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
            Stream.concat(RECORDS.stream(), reportFolders().stream())
                    .forEach(name -> OwnFiles.require(out.resolve(name), any -> false));
            // Cached grades may be copied here. Their names are hashes, so they replace nobody's file.
            OwnFiles.require(out.resolve("kept"), Files::isDirectory);
        }
        // The tables are written last, so a folder of the kit may not have them yet.
        OwnFiles.require(out.resolve(MarkExport.MARKS), file -> isOfKit && OwnFiles.begins(file, HEADER_OF_MARKS));
        if (work != Work.HUNT && !(isOfKit && hasGrades(HEADER_OF_GRADES))) {
            OwnFiles.require(out.resolve(GRADES), any -> false);
            OwnFiles.require(out, List.of("class.html", "class.json"), cohortReport());
        }
    }

    /** @throws UsageError if the run would replace that table, which it reads */
    void requireSpared(Path table) {
        List<String> names = new ArrayList<>(cohortReport());
        names.addAll(work == Work.HUNT ? List.of(MarkExport.MARKS) : List.of(MarkExport.MARKS, GRADES));
        if (names.stream().map(out::resolve).anyMatch(file -> isSame(file, table))) {
            throw new UsageError("nothing written: this run would replace " + table + ". Move it out of " + out);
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
        return Optional.of(Work.HUNT).filter(any -> Hunt.isIn(out));
    }

    private boolean hasGrades(String header) {
        return OwnFiles.begins(out.resolve(GRADES), header);
    }

    private List<String> reportFolders() {
        return work == Work.HUNT ? List.of("learners") : List.of("reports", "earlier-reports");
    }

    private List<String> cohortReport() {
        return switch (work) {
            case CODE -> ClassReportFiles.NAMES;
            case TESTS -> List.of(TestsClassReport.FOUND, "class.html");
            case HUNT -> List.of();
        };
    }

    private UsageError taken(String content) {
        return new UsageError(
                out + " has " + content + ": name another folder" + (work == Work.HUNT ? "" : " with --out"));
    }
}
