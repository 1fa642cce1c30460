package gossipkit.grading.instructor.cli;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.gradebook.MarkChanges;
import gossipkit.grading.gradebook.MarkRecord;
import gossipkit.grading.gradebook.RecordedMark;
import gossipkit.grading.gradebook.marking.Adjustments;
import gossipkit.grading.instructor.compat.EarlierResults;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The marks of the previous batch in a results folder, to show which marks the current batch changes. */
final class LastRun {

    private final Lab lab;
    private final KeptOptions kept;
    private final Optional<MarkRecord> marks;
    private boolean hadUnsavedTables;

    /** Also adds to {@code kept} the options that an earlier release used, but did not save. */
    LastRun(Lab lab, KeptOptions kept) {
        this.lab = lab;
        this.kept = kept;
        this.marks = MarkRecord.read(kept.out(), kept::tell)
                .or(this::readEarlierRelease)
                .filter(last -> last.lab().equals(lab.id()));
    }

    private Optional<MarkRecord> readEarlierRelease() {
        try {
            EarlierResults earlier = new EarlierResults(kept.out(), lab);
            if (!earlier.exist()) {
                return Optional.empty();
            }
            if (earlier.isAnonymous()) {
                kept.inherit("anonymous", "true");
            }
            boolean keptNoOptions = earlier.keptNoOptions();
            if (keptNoOptions) {
                inheritOptions(earlier);
            }
            MarkRecord last = earlier.marks();
            hadUnsavedTables = keptNoOptions && last.marks().stream().anyMatch(RecordedMark::differsFromScore);
            return Optional.of(last);
        } catch (UsageError e) {
            kept.warn("the last run's marks cannot be read, so changes are not listed: " + e.getMessage());
            return Optional.empty();
        }
    }

    private void inheritOptions(EarlierResults earlier) {
        kept.inherit(KeptOptions.NOTES, String.join("\n", Adjustments.FORMER_NOTES));
        earlier.seed().filter(seed -> !seed.equals("1")).ifPresent(seed -> kept.inherit("seed", seed));
        if (ActiveCourse.folder().isEmpty() && earlier.seemToUseCourse()) {
            kept.warn("the last run seems to have had --course, and this one has not: give it again");
        }
    }

    /** The names and ids of the last run's learners. */
    Stream<String> names() {
        return marks.stream()
                .flatMap(last -> last.marks().stream())
                .flatMap(mark -> Stream.of(mark.name(), mark.key()));
    }

    /** Saves marks that were recovered from an earlier release's tables, before this run replaces the tables. */
    void saveRecoveredMarks(OutputFolder out) {
        marks.filter(MarkRecord::migrated).ifPresent(last -> last.write(out));
    }

    /** Shows what has changed. The new marks are recorded only then, so an interrupted run hides no change. */
    void replaceBy(Gradebook gradebook, Consumer<String> screen) {
        MarkRecord now = new MarkRecord(lab.id(), false, gradebook.recordedMarks());
        marks.ifPresent(last -> show(new MarkChanges(last, now).lines(), screen));
        now.write(new OutputFolder(kept.out()));
    }

    /** Prints all changes, however many, because no file lists them. */
    private void show(List<String> changes, Consumer<String> screen) {
        screen.accept("\nmarks that differ from the last run: " + changes.size() + "\n");
        changes.forEach(line -> screen.accept("  " + line + "\n"));
        if (hadUnsavedTables && !changes.isEmpty()) {
            kept.tell("the last run adjusted marks, and its release saved no options. If it had --adjust, --roster or a"
                    + " late option that this run lacks, give it once more");
        }
    }
}
