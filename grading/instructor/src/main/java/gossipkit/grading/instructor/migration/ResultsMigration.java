package gossipkit.grading.instructor.migration;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.output.Checksums;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.gradebook.export.ExportRecord;
import gossipkit.grading.gradebook.export.MarkExport;
import gossipkit.grading.gradebook.export.MarkFactor;
import gossipkit.grading.gradebook.export.MarkRecord;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.platform.UnknownNamePolicy;
import gossipkit.grading.gradebook.reading.Adjustments;
import gossipkit.grading.gradebook.table.NormalizedWords;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.gradebook.table.TableLayout;
import gossipkit.grading.instructor.batch.BatchLock;
import gossipkit.grading.instructor.batch.OptionsFolder;
import gossipkit.grading.instructor.batch.ResultsFormat;
import gossipkit.grading.instructor.exam.Hunt;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Brings a results folder to today's format. Formats 1 to 11 have no number in the folder, and differ in their records:
 * options and exports are saved since 1.3.0, marks since 1.4.0, and matched names since 1.5.0. Some have
 * the options of several labs, or {@code --show-hidden}. Format 12 has the checksums of its files to upload, and no others.
 *
 * <p>Each step recovers one record from the tables and reports, and only if the folder lacks what they say. So a
 * run finishes an interrupted migration, and a second run writes nothing. The steps run on a folder with a number too,
 * because an older kit may have graded into it since, or a record may be lost.
 */
public final class ResultsMigration {

    /** The columns of --adjust that 1.2.0 ignored, so that its users' tables may have notes there. */
    private static final List<String> IGNORED_COLUMNS = List.of("mark", "days", "until");

    /** Has the checksums of format 12. */
    private static final String UPLOAD_CHECKSUMS = "uploads.sha256";

    private final RecordedFolder files;
    private final Path out;
    private final Lab lab;
    private final Work work;
    private final LastTables tables;
    private final OptionsFolder options;
    private final Set<String> warnings = new LinkedHashSet<>();

    private ResultsMigration(RecordedFolder files, Lab lab, Work work) {
        this.files = files;
        this.out = files.path();
        this.lab = lab;
        this.work = work;
        this.tables = new LastTables(out, lab.id());
        this.options = OptionsFolder.in(out);
    }

    /**
     * Migrates the folder under the batch's lock. A folder that has no results stays as it is.
     *
     * @param column the option {@code --column} of this run
     * @return what the instructor must know before using the next marks
     * @throws UsageError if the folder has a newer format, is locked, or cannot be written to
     */
    public static List<String> run(RecordedFolder files, Lab lab, Work work, Optional<String> column) {
        Path out = files.path();
        ResultsFormat.requireKnown(out);
        if (!hasResults(out)) {
            return List.of();
        }
        try {
            BatchLock lock = new BatchLock(new OutputFolder(out).path());
            try (lock) {
                return new ResultsMigration(files, lab, work).migrate(column);
            }
        } catch (UsageError e) {
            throw withAdvice(e, out);
        }
    }

    /** Whether a release has used that folder for results. Tables alone do not show it: they may be copies. */
    public static boolean hasResults(Path out) {
        return Stream.of(ResultsFormat.FILE, BatchLock.FILE).map(out::resolve).anyMatch(Files::exists)
                || OptionsFolder.in(out).has(OptionsFolder.LAB)
                || Hunt.isIn(out)
                || new LastTables(out, "").nameRelease();
    }

    /** The name of the lab whose results a folder has. If nothing there names one, it is the given lab. */
    public static String labOf(Path out, Lab lab) {
        return new LastTables(out, lab.id()).lab();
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
        SharedOptions.keepOnly(options, tables.lab());
        if (options.has("show-hidden")) {
            new OutputFolder(options.path()).delete("show-hidden.txt");
        }
        adoptFiles();
        Optional<MarkRecord> stored = MarkRecord.read(out);
        if (stored.isEmpty() && Files.exists(out.resolve(MarkRecord.FILE))) {
            warnings.add(out.resolve(MarkRecord.FILE) + " cannot be read, so this run compares its marks with "
                    + MarkExport.MARKS);
        }
        if (tables.exist() && (stored.isEmpty() || tables.predateMarks())) {
            recoverLastRun(stored);
        }
        if (Files.notExists(out.resolve(ResultsFormat.FILE))) {
            KeptTables.convert(out);
        }
        if (ResultsFormat.isOutdated(out)) {
            keepChoicesAsNotes();
        }
        recoverMatchedNames();
        if (files.hasOwn(MarkExport.IMPORT)
                && (Files.notExists(out.resolve(ExportRecord.FILE)) || tables.predateOptions())) {
            recoverExports(column);
        }
        ResultsFormat.write(out);
        return List.copyOf(warnings);
    }

    /** Records the files that an earlier release has written. Those without a checksum are copied before they are replaced. */
    private void adoptFiles() {
        Path ofUploads = out.resolve(UPLOAD_CHECKSUMS);
        if (!files.hasRecord() || tables.predateChecksums()) {
            Map<String, String> adopted = new TreeMap<>();
            ResultTables.of(work).forEach(table -> adopted.put(table, Checksums.UNKNOWN));
            if (Files.exists(ofUploads) && !tables.predateChecksums()) {
                Checksums known = Checksums.read(ofUploads);
                MarkExport.UPLOADS.forEach(
                        upload -> known.get(upload).forEach(checksum -> adopted.put(upload, checksum)));
            } else if (mayHaveUploads()) {
                MarkExport.UPLOADS.forEach(upload -> adopted.put(upload, Checksums.UNKNOWN));
            }
            adopted.keySet().removeIf(name -> !Files.isRegularFile(out.resolve(name)));
            files.adopt(adopted);
        }
        new OutputFolder(out).delete(UPLOAD_CHECKSUMS);
    }

    /** Only a run with a roster writes files to upload. In any other folder, such files are the instructor's. */
    private boolean mayHaveUploads() {
        boolean keepsRoster = OptionsFolder.TABLE_ENDINGS.stream()
                .anyMatch(ending -> Files.exists(options.path().resolve("roster" + ending)));
        return tables.exist() && (keepsRoster || savedNoOptions());
    }

    private boolean savedNoOptions() {
        // A hunt has no report that names its release.
        return tables.nameRelease() ? tables.predateOptions() : !options.has(OptionsFolder.LAB);
    }

    private void recoverLastRun(Optional<MarkRecord> stored) {
        boolean savedNoOptions = savedNoOptions();
        Optional<MarkRecord> recovered = readMarks();
        // The marks come last. Once they are recorded, a missing option is one that the instructor has dropped.
        if (stored.isEmpty() || recovered.isPresent() && !recovered.equals(stored)) {
            recoverOptions(savedNoOptions);
            recovered.ifPresent(marks -> marks.write(files));
        }
        if (savedNoOptions) {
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
            keep("anonymous", List.of("true"));
        }
        if (savedNoOptions) {
            tables.seed().filter(seed -> !seed.equals("1")).ifPresent(seed -> keep("seed", List.of(seed)));
            if (!options.has(OptionsFolder.LAB)) {
                keep(OptionsFolder.NOTES, IGNORED_COLUMNS);
            }
        }
        keep(OptionsFolder.LAB, List.of(tables.lab()));
    }

    /** Up to format 12, the columns commit and submission of --adjust were ignored, so they may hold notes. */
    private void keepChoicesAsNotes() {
        Set<String> before = new LinkedHashSet<>(
                NormalizedWords.of(options.text(OptionsFolder.NOTES).orElse("")));
        Set<String> notes = new LinkedHashSet<>(before);
        withTables(
                "adjust",
                adjustLayout(),
                table -> Adjustments.CHOICES.stream()
                        .filter(column -> adjustLayout().alternatives().contains(column) && table.indexOf(column) >= 0)
                        .forEach(column -> notes.add(column.name())));
        if (!notes.equals(before)) {
            OutputFolder.writeFile(options.fileOf(OptionsFolder.NOTES), String.join("\n", notes) + "\n");
        }
    }

    private TableLayout adjustLayout() {
        return Adjustments.layout(work == Work.HUNT ? CourseTerms.NONE : lab.terms());
    }

    /** The last run has accepted the kept tables, so none of their names is a typo. */
    private void recoverMatchedNames() {
        if (!options.has(OptionsFolder.MATCHED_NAMES)) {
            UnknownNamePolicy names = new UnknownNamePolicy(warnings::add);
            withTables("groups", Roster.TEAMS, names::addFitted);
            withTables("late", Adjustments.LATE, names::addFitted);
            withTables("adjust", adjustLayout(), names::addFitted);
            keep(OptionsFolder.MATCHED_NAMES, names.fitted());
        }
    }

    private void withTables(String option, TableLayout layout, Consumer<Table> action) {
        for (String ending : OptionsFolder.TABLE_ENDINGS) {
            Path table = options.path().resolve(option + ending);
            try {
                if (Files.exists(table)) {
                    action.accept(Table.read(table, layout, warning -> {}));
                }
            } catch (UsageError e) {
                warnings.add("the names in " + table + " are unknown to this run, because it cannot be read");
            }
        }
    }

    private void recoverExports(Optional<String> column) {
        String kind = work.kindIn(lab);
        String assignment = column.or(() -> options.text("column")).orElse(kind);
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
            record.with(changed).write(files);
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
    private void keep(String option, List<String> lines) {
        if (!options.has(option) && !lines.isEmpty()) {
            OutputFolder.writeFile(options.fileOf(option), String.join("\n", lines) + "\n");
        }
    }
}
