package gossipkit.grading.gradebook.reading;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.output.RecordedFolder;
import java.nio.file.Path;

/** What a results folder remembers of the code that earlier batches saw. */
public final class HandInRecords {

    private final HandInRecord times;
    private final TypedDaysRecord typedDays;

    /**
     * @param graded the lab and which files the hashes cover, such as {@code swim code tests}
     * @throws UsageError if a record is damaged
     */
    public HandInRecords(Path out, String graded) {
        times = new HandInRecord(out, graded);
        typedDays = new TypedDaysRecord(out, graded);
    }

    HandInRecord times() {
        return times;
    }

    TypedDaysRecord typedDays() {
        return typedDays;
    }

    public boolean isEmpty() {
        return times.isEmpty() && typedDays.isEmpty();
    }

    /** Gives recorded code another hash. */
    public void replaceHash(String old, String now) {
        times.replaceHash(old, now);
        typedDays.replaceHash(old, now);
    }

    public void write(RecordedFolder out) {
        times.write(out);
        typedDays.write(out);
    }
}
