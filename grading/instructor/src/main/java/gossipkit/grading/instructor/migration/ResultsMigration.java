package gossipkit.grading.instructor.migration;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.gradebook.ExportRecord;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.gradebook.MarkFactor;
import gossipkit.grading.gradebook.MarkRecord;
import gossipkit.grading.gradebook.marking.Adjustments;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.platform.UnknownNamePolicy;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.gradebook.table.TableLayout;
import gossipkit.grading.instructor.batch.BatchLock;
import gossipkit.grading.instructor.batch.OptionsFolder;
import gossipkit.grading.instructor.batch.ResultsFormat;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Brings a results folder to today's format. Formats 1 to 11 have no number in the folder, and differ in their records:
 * options and exports are saved since 1.3.0, marks since 1.4.0, and matched names since 1.5.0.
 *
 * <p>Each step recovers one record from the tables and reports, and only if the folder lacks what they say. So a
 * run finishes an interrupted migration, and a second run writes nothing. The steps run on a folder with a number too,
 * because an older kit may have graded into it since, or a record may be lost.
 */
public final class ResultsMigration {

    /** The columns of --adjust that 1.2.0 ignored, so that its users' tables may have notes there. */
    private static final List<String> IGNORED_COLUMNS = List.of("mark", "days", "until");

    private final Path out;
    private final Lab lab;
    private final Work work;
    private final LastTables tables;
    private final OptionsFolder options;
    private final List<String> warnings = new ArrayList<>();

    private ResultsMigration(Path out, Lab lab, Work work) {
        this.out = out;
        this.lab = lab;
        this.work = work;
        this.tables = new LastTables(out, lab.id());
        this.options = OptionsFolder.of(out, tables.lab());
    }

    /**
     * Migrates the folder under the batch's lock. A folder that has no results stays as it is.
     *
     * @param column the option {@code --column} of this run
     * @return what the instructor must know before using the next marks
     * @throws UsageError if the folder has a newer format, is locked, or cannot be written to
     */
    public static List<String> run(Path out, Lab lab, Work work, Optional<String> column) {
        ResultsFormat.requireKnown(out);
        if (!hasResults(out, lab)) {
            return List.of();
        }
        try {
            BatchLock lock = new BatchLock(new OutputFolder(out).path());
            try (lock) {
                return new ResultsMigration(out, lab, work).migrate(column);
            }
        } catch (UsageError e) {
            throw withAdvice(e, out);
        }
    }

    private static boolean hasResults(Path out, Lab lab) {
        return Stream.of(ResultsFormat.FILE, BatchLock.FILE).map(out::resolve).anyMatch(Files::exists)
                || OptionsFolder.of(out, lab.id()).has(OptionsFolder.LAB)
                || new LastTables(out, lab.id()).areOfTheKit();
    }

    /** The usual advice is to choose another folder, but a new one would not know the exported marks. */
    private static UsageError withAdvice(UsageError error, Path out) {
        if (error.getCause() instanceof FileSystemException cause && !FileErrors.isDiskFull(cause)) {
            return new UsageError(
                    "cannot update " + cause.getFile() + ": " + FileErrors.reason(cause) + ". Make " + out
                            + " and its files writable, or name a writable copy of that folder",
                    cause);
        }
        return error;
    }

    private List<String> migrate(Optional<String> column) {
        Optional<MarkRecord> stored = MarkRecord.read(out);
        if (stored.isEmpty() && Files.exists(out.resolve(MarkRecord.FILE))) {
            warnings.add(out.resolve(MarkRecord.FILE) + " cannot be read, so this run compares its marks with "
                    + Gradebook.MARKS);
        }
        if (tables.exist() && (stored.isEmpty() || tables.predateMarks())) {
            recoverLastRun(stored);
        }
        if (Files.notExists(out.resolve(ResultsFormat.FILE))) {
            KeptTables.convert(out);
        }
        recoverMatchedNames();
        if (Files.exists(out.resolve(Gradebook.IMPORT))
                && (Files.notExists(out.resolve(ExportRecord.FILE)) || tables.predateOptions())) {
            recoverExports(column);
        }
        ResultsFormat.write(out);
        return warnings;
    }

    private void recoverLastRun(Optional<MarkRecord> stored) {
        // A hunt has no report that names its release.
        boolean savedNoOptions = tables.nameRelease() ? tables.predateOptions() : !options.has(OptionsFolder.LAB);
        Optional<MarkRecord> recovered = readMarks();
        // The marks come last. Once they are recorded, a missing option is one that the instructor has dropped.
        if (stored.isEmpty() || recovered.isPresent() && !recovered.equals(stored)) {
            recoverOptions(savedNoOptions);
            recovered.ifPresent(marks -> marks.write(new OutputFolder(out)));
        }
        if (savedNoOptions && tables.lab().equals(lab.id())) {
            warnOfUnsavedOptions(recovered);
        }
    }

    private Optional<MarkRecord> readMarks() {
        try {
            return Optional.of(tables.marks());
        } catch (UsageError e) {
            warnings.add("the last run's marks cannot be read, so changes are not listed: " + e.getMessage());
            return Optional.empty();
        }
    }

    private void recoverOptions(boolean savedNoOptions) {
        if (tables.isAnonymous()) {
            keep(options, "anonymous", List.of("true"));
        }
        if (savedNoOptions) {
            tables.seed().filter(seed -> !seed.equals("1")).ifPresent(seed -> keep(options, "seed", List.of(seed)));
            if (!options.has(OptionsFolder.LAB)) {
                keep(options, OptionsFolder.NOTES, IGNORED_COLUMNS);
            }
        }
        keep(options, OptionsFolder.LAB, List.of(tables.lab()));
    }

    /** The last run has accepted the kept tables, so none of their names is a typo. */
    private void recoverMatchedNames() {
        OptionsFolder own = OptionsFolder.of(out, lab.id());
        if (!own.has(OptionsFolder.MATCHED_NAMES)) {
            UnknownNamePolicy names = new UnknownNamePolicy(warnings::add);
            addNames(own, "groups", Roster.TEAMS, names);
            addNames(own, "late", Adjustments.LATE, names);
            addNames(own, "adjust", Adjustments.layout(work == Work.HUNT ? CourseTerms.NONE : lab.terms()), names);
            keep(own, OptionsFolder.MATCHED_NAMES, names.fitted());
        }
    }

    private void addNames(OptionsFolder folder, String option, TableLayout layout, UnknownNamePolicy names) {
        for (String ending : OptionsFolder.TABLE_ENDINGS) {
            Path table = folder.path().resolve(option + ending);
            try {
                if (Files.exists(table)) {
                    names.addFitted(Table.read(table, layout, warning -> {}));
                }
            } catch (UsageError e) {
                warnings.add("the names in " + table + " are unknown to this run, because it cannot be read");
            }
        }
    }

    private void recoverExports(Optional<String> column) {
        String kind =
                tables.lab().equals(lab.id()) ? work.kindIn(lab) : tables.lab() + (work == Work.TESTS ? "-tests" : "");
        String assignment = column.orElseGet(() ->
                options.has("column") ? TextFile.read(options.fileOf("column")).strip() : kind);
        ExportRecord record = ExportRecord.read(out);
        List<ExportRecord.Export> changed;
        try {
            changed = LastExport.addedTo(record, out, assignment, kind);
        } catch (UsageError e) {
            warnings.add(
                    "the last export cannot be read, so its marks in the roster count as yours: " + e.getMessage());
            return;
        }
        if (!changed.isEmpty()) {
            record.with(changed).write(new OutputFolder(out));
        }
    }

    private void warnOfUnsavedOptions(Optional<MarkRecord> marks) {
        if (ActiveCourse.folder().isEmpty() && tables.seemToUseCourse(lab)) {
            warnings.add("the last run seems to have had --course, and this one has not: give it again");
        }
        if (marks.filter(ResultsMigration::differFromScores).isPresent()) {
            warnings.add("the last run adjusted marks, and its release saved no options. If it had --adjust, --roster"
                    + " or a late option that this run lacks, give it once more");
        }
    }

    private static boolean differFromScores(MarkRecord record) {
        return record.marks().stream().anyMatch(mark -> {
            String score = mark.factors().get(MarkFactor.SCORE);
            return !score.isEmpty() && !mark.mark().isEmpty() && !score.equals(mark.mark());
        });
    }

    /** Never replaces a file. */
    private static void keep(OptionsFolder folder, String option, List<String> lines) {
        if (!folder.has(option) && !lines.isEmpty()) {
            OutputFolder.writeFile(folder.fileOf(option), String.join("\n", lines) + "\n");
        }
    }
}
