package gossipkit.grading.instructor.cli;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.gradebook.export.ExportRecord;
import gossipkit.grading.gradebook.export.ImportFile;
import gossipkit.grading.gradebook.export.MarkExport;
import gossipkit.grading.gradebook.ledger.Ledger;
import gossipkit.grading.gradebook.ledger.Policy;
import gossipkit.grading.gradebook.platform.Logins;
import gossipkit.grading.gradebook.platform.MoodleCourseExport;
import gossipkit.grading.gradebook.platform.NamePattern;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.reading.Adjustments;
import gossipkit.grading.gradebook.reading.CodeReader;
import gossipkit.grading.gradebook.reading.LedgerReader;
import gossipkit.grading.gradebook.reading.Origins;
import gossipkit.grading.gradebook.reading.SubmissionAuthors;
import gossipkit.grading.gradebook.table.NormalizedWords;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.instructor.batch.BatchLock;
import gossipkit.grading.instructor.batch.HandInReader;
import gossipkit.grading.instructor.batch.OptionsFolder;
import gossipkit.grading.instructor.batch.ResultsFormat;
import gossipkit.grading.instructor.batch.Submissions;
import gossipkit.grading.instructor.collect.Deliveries;
import gossipkit.grading.instructor.migration.ResultsMigration;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** The options that lead from scores to a platform's gradebook. */
final class GradebookOptions {

    @Option(
            names = "--roster",
            paramLabel = "FILE",
            description = "The learners, as CSV or .xlsx: Moodle's grading worksheet, the gradebook export of Canvas,"
                    + " Blackboard or Brightspace, or a table with Name, ID or Email. Writes " + MarkExport.IMPORT
                    + " to upload, or else the files for Moodle or Canvas in moodle/ or canvas/.")
    private Optional<Path> roster = Optional.empty();

    @Option(
            names = "--column",
            paramLabel = "NAME",
            description =
                    "The roster's column for the marks. In a platform's export, some whole words of the column's name are enough."
                            + " Marks are scaled to a maximum in its name, as in \"Lab [20]\".")
    private Optional<String> column = Optional.empty();

    @Option(
            names = "--overwrite",
            description = "Also replace marks in the roster that did not come from the kit. EX (excused) always stays.")
    private boolean overwrite;

    @Option(
            names = "--groups",
            paramLabel = "FILE",
            description = "The teams: a table with name, group. A member's git repository then counts for the team.")
    private Optional<Path> groups = Optional.empty();

    @Option(
            names = "--logins",
            paramLabel = "FILE",
            description = "The logins after which git clones are named, if the roster lacks them: a table with name,"
                    + " login, or the roster of GitHub Classroom or Classroom 50.")
    private Optional<Path> logins = Optional.empty();

    @Option(names = "--late", paramLabel = "FILE", description = "Late submissions: a table with name, days.")
    private Optional<Path> late = Optional.empty();

    @Option(
            names = "--late-from-roster",
            description = "Take the late days from Moodle's worksheet. A day that has begun counts as a whole one."
                    + " If the table of --late lists a learner, that line is used.")
    private boolean lateFromRoster;

    @Option(
            names = "--late-cost",
            paramLabel = "POINTS",
            description = "Points that each late day costs (default: as in course.yaml, or else 10).")
    private Optional<Double> lateCost = Optional.empty();

    @Option(
            names = "--adjust",
            paramLabel = "FILE",
            description = "Adjustments for single learners: a table with name, reason, and any of points, mark, days,"
                    + " until, commit, submission, and a column for each part of the mark in course.yaml."
                    + " Points and marks are out of 100."
                    + " Learners see the reason. Later runs remember the table.")
    private Optional<Path> adjust = Optional.empty();

    @Option(
            names = "--forget",
            paramLabel = "OPTION",
            split = ",",
            description =
                    "Stop using options that the results folder remembers from earlier runs, as in --forget adjust,late.")
    private List<String> forgotten = new ArrayList<>();

    /** Checks that the run may use that results folder, brings it to today's format, and returns the warnings. */
    List<String> migrate(RecordedFolder out, Lab lab, Work work) {
        ResultsFolder results = new ResultsFolder(out, work);
        results.requireUsableFor(lab);
        List<String> warnings = ResultsMigration.run(out, lab, work, column);
        results.requireOwnFiles();
        return warnings;
    }

    /** Migrates that results folder, and returns what it keeps, less what this run drops. */
    KeptOptions terms(RecordedFolder out, Lab lab, Work work, Consumer<String> notices) {
        List<String> warnings = migrate(out, lab, work);
        KeptOptions kept = new KeptOptions(new ResultsFolder(out, work), lab, notices);
        warnings.forEach(kept::warn);
        forgotten.forEach(kept::forget);
        return kept;
    }

    /**
     * The submissions of a folder, and a gradebook for them.
     *
     * @param gradebook has the ledger, and no grades yet
     * @param evidence what the owners and the times rest on, in lines for the screen
     */
    record Opened(
            Submissions submissions,
            Gradebook gradebook,
            KeptOptions terms,
            Optional<HandInReader> handIns,
            List<String> evidence) {

        /** Saves the format, the options and the hand-ins before grading begins, so that an interrupted run loses none. */
        void keep() {
            BatchLock lock = new BatchLock(OutputFolder.ownerOnly(terms.out()).path());
            try (lock) {
                ResultsFormat.write(terms.out());
                terms.results().delete(Deliveries.FILE);
                terms.save();
                handIns.ifPresent(reader -> reader.write(terms.results()));
            }
        }

        /** Lists the marks that differ from the last run. Call it when all results are written. */
        void showChanges(Consumer<String> screen) {
            terms.lastRun().replaceBy(gradebook, screen);
        }
    }

    /**
     * Reads and checks all files, and writes nothing.
     *
     * @param handIns empty if git clones are read like any folder
     * @throws UsageError if the folder or one of the files is wrong
     */
    Opened open(Lab lab, Work work, Path folder, KeptOptions kept, Optional<HandInReader.Setup> handIns) {
        return open(lab, work, folder, kept, handIns, roster -> {});
    }

    /** @param addNames gives the roster's learners more names that their submissions may have */
    Opened open(
            Lab lab,
            Work work,
            Path folder,
            KeptOptions kept,
            Optional<HandInReader.Setup> handIns,
            Consumer<Roster> addNames) {
        requireCourse(kept);
        // A hunt is an exam, with a date of its own.
        CourseTerms course = work == Work.HUNT ? CourseTerms.NONE : lab.terms();
        boolean isMarkOfLab = work == Work.CODE || lab.isTestsOnly();
        MarkingScheme scheme = new MarkingScheme(
                work,
                lab.passMark(),
                isMarkOfLab ? course.parts() : Map.of(),
                latePolicy(course, kept),
                MarkingScheme.limitOf(lab.passMark(), course).filter(any -> isMarkOfLab));
        Optional<Table> table = kept.table("roster", roster, Roster.LAYOUT);
        Optional<Roster> learners = table.map(Roster::of);
        learners.ifPresent(known -> known.teams().addLab(lab.id()));
        kept.table("groups", groups, Roster.TEAMS)
                .ifPresent(teams -> learners.orElseThrow(() ->
                                new UsageError("--groups needs --roster: the marks of a team go to its members there"))
                        .addTeams(teams.reportIgnored(kept::tell), kept.unknownNames()));
        kept.table("logins", logins, Logins.LAYOUT)
                .ifPresent(rows -> learners.orElseThrow(
                                () -> new UsageError("--logins needs --roster: a login stands for a learner there"))
                        .logins()
                        .add(rows, kept.unknownNames()));
        learners.ifPresent(addNames);
        Optional<ImportFile> importFile = importFile(table, learners, work.kindIn(lab), kept);
        boolean atDeadline = handIns.filter(HandInReader.Setup::atDeadline).isPresent();
        Policy policy = Policy.of(scheme, course, kept.flag("late-from-roster", lateFromRoster), atDeadline);

        Submissions found = Submissions.in(folder, kept.out(), learners);
        Optional<HandInReader> reader =
                handIns.map(setup -> new HandInReader(setup, folder, found, policy, kept::warn));
        Roster cohort = learners.orElseGet(() -> Roster.of(found.all()));
        Optional<NamePattern> pattern = keptPattern(kept);
        SubmissionAuthors owners = new SubmissionAuthors(
                cohort,
                reader.map(HandInReader::submissions).orElse(found.all()),
                found.download(),
                reader.map(one -> one.origins(cohort, pattern))
                        .orElse(new Origins(Map.of(), Set.of(), Set.of(), pattern)));
        table.ifPresent(rows -> cohort.requireSameAssignment(rows.source(), found.all(), owners::authorsOf));
        Adjustments adjustments = adjustments(owners, scheme, course, kept);
        Ledger ledger = reader.map(one -> one.read(owners, adjustments))
                .orElseGet(
                        () -> new LedgerReader(owners, adjustments, policy, CodeReader.NONE, Optional.empty()).read());

        List<String> evidence = new ArrayList<>();
        owners.pattern().ifPresent(taken -> {
            kept.put(OptionsFolder.PATTERN, taken);
            evidence.add("pattern of names: " + Harmless.name(taken.toString()) + ", kept in "
                    + kept.fileOf(OptionsFolder.PATTERN));
        });
        reader.ifPresent(one -> evidence.addAll(one.evidence()));
        return new Opened(found, new Gradebook(ledger, importFile), kept, reader, evidence);
    }

    private Optional<ImportFile> importFile(
            Optional<Table> table, Optional<Roster> learners, String kind, KeptOptions kept) {
        String assignment = kept.value("column", column, Function.identity()).orElse(kind);
        ExportRecord exported = ExportRecord.read(kept.out());
        if (table.isEmpty()) {
            return Optional.empty();
        }
        if (roster.isEmpty()) {
            kept.tell(
                    "this run removes the files to upload, because the saved roster may lack marks that you have entered on"
                            + " the platform. For new files, give a fresh one with --roster");
            return Optional.empty();
        }
        ImportFile file = new ImportFile(table.get(), assignment, kind, exported, overwrite);
        file.whyOutdated(learners.orElseThrow()).ifPresent(kept::warn);
        file.whyWithoutComments().ifPresent(kept::warn);
        return Optional.of(file);
    }

    private static Optional<NamePattern> keptPattern(KeptOptions kept) {
        return kept.text(OptionsFolder.PATTERN)
                .map(text -> NamePattern.parse(text)
                        .orElseThrow(() -> new UsageError(kept.fileOf(OptionsFolder.PATTERN)
                                + " must have one pattern of names, such as ds-{login}: correct it, or add --forget "
                                + OptionsFolder.PATTERN)));
    }

    /** A course holds code, so the kit loads only one that the user names. */
    private static void requireCourse(KeptOptions kept) {
        Optional<String> before =
                kept.keepOrRecall("course", ActiveCourse.folder().map(CourseFolder::root));
        if (before.isPresent()) {
            throw new UsageError("the marks in " + kept.out() + " follow a course: add --course " + before.get()
                    + ". To mark without it, add --forget course");
        }
    }

    private LatePolicy latePolicy(CourseTerms course, KeptOptions kept) {
        Optional<Double> cost = kept.value("late-cost", lateCost, Double::valueOf);
        if (cost.isPresent() && !(cost.get() >= 0 && cost.get() <= 100)) {
            throw new UsageError("--late-cost must be from 0 to 100: " + cost.get());
        }
        LatePolicy policy = course.late().orElse(LatePolicy.DEFAULT);
        return cost.map(BigDecimal::valueOf).map(policy::withPointsPerDay).orElse(policy);
    }

    private Adjustments adjustments(
            SubmissionAuthors owners, MarkingScheme scheme, CourseTerms course, KeptOptions kept) {
        Optional<Table> days = kept.table("late", late, Adjustments.LATE);
        Optional<Table> changes = kept.table("adjust", adjust, Adjustments.layout(course));
        Adjustments adjustments = new Adjustments(owners);
        days.ifPresent(rows -> adjustments.addLateDays(rows.reportIgnored(kept::warn), kept.unknownNames()));
        changes.ifPresent(rows -> adjustments.add(rows, course, noteColumns(rows, kept), kept.unknownNames()));
        if (scheme.work() == Work.TESTS && scheme.parts().isEmpty()) {
            adjustments.noteUnusedParts();
        }
        return adjustments;
    }

    private static List<String> noteColumns(Table table, KeptOptions kept) {
        List<String> before = NormalizedWords.of(kept.text(OptionsFolder.NOTES).orElse(""));
        Map<String, String> notes = Adjustments.notesIn(table, before);
        if (!before.isEmpty()) {
            kept.put(OptionsFolder.NOTES, String.join("\n", notes.keySet()));
        }
        notes.forEach((name, header) -> kept.warn(table.source() + ": the column \"" + header
                + "\" stays a note, as in the release that began this folder. To make it count, remove the line \""
                + name + "\" from " + kept.fileOf(OptionsFolder.NOTES) + ". With --forget notes, all columns count"));
        return List.copyOf(notes.keySet());
    }

    /** @throws UsageError if there is none */
    void requireRoster() {
        if (roster.isEmpty()) {
            throw new UsageError("name the learners with --roster FILE: a first line \"Name\", and a line for each");
        }
    }

    /** @throws UsageError if the roster is wrong */
    Roster roster(Consumer<String> warnings) {
        Table table = Table.read(roster.orElseThrow(), Roster.LAYOUT, warnings);
        MoodleCourseExport.refuse(table);
        return Roster.of(table);
    }
}
