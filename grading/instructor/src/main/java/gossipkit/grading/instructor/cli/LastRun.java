package gossipkit.grading.instructor.cli;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.gradebook.export.MarkChanges;
import gossipkit.grading.gradebook.export.MarkRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The marks of the previous batch in a results folder, to show which marks the current batch changes. */
final class LastRun {

    private final Lab lab;
    private final RecordedFolder out;
    private final Optional<MarkRecord> marks;

    LastRun(RecordedFolder out, Lab lab) {
        this.lab = lab;
        this.out = out;
        this.marks = MarkRecord.read(out.path());
    }

    /** The names and ids of the last run's learners. */
    Stream<String> names() {
        return marks.stream()
                .flatMap(last -> last.marks().stream())
                .flatMap(mark -> Stream.of(mark.name(), mark.key()));
    }

    /** Shows what has changed. The new marks are recorded only then, so an interrupted run hides no change. */
    void replaceBy(Gradebook gradebook, Consumer<String> screen) {
        MarkRecord now = new MarkRecord(lab.id(), false, gradebook.export().recordedMarks(gradebook.inputs()));
        marks.ifPresent(last -> show(new MarkChanges(last, now).lines(), screen));
        now.write(out);
    }

    /** Prints all changes, however many, because no file lists them. */
    private static void show(List<String> changes, Consumer<String> screen) {
        screen.accept("\nmarks that differ from the last run: " + changes.size() + "\n");
        changes.forEach(line -> screen.accept("  " + line + "\n"));
    }
}
