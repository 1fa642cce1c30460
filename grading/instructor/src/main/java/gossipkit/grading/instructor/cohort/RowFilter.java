package gossipkit.grading.instructor.cohort;

import gossipkit.grading.gradebook.export.MarkRow;
import gossipkit.grading.report.html.Tone;
import java.util.Locale;

/** The figures of the headline. Each is a choice of the table's filter, so the two cannot differ. */
public enum RowFilter {
    ALL("in all", Tone.PLAIN),
    PASSED("passed", Tone.GOOD),
    NOT_PASSED("not passed", Tone.BAD),
    NO_MARK("without a mark", Tone.WARN),
    UNMATCHED("fits nobody", Tone.WARN),
    LATE("late", Tone.PLAIN),
    DECISION("needs a decision", Tone.PLAIN);

    private final String label;
    private final Tone tone;

    RowFilter(String label, Tone tone) {
        this.label = label;
        this.tone = tone;
    }

    /** The choice that stands for the result of that row. */
    public static RowFilter resultOf(MarkRow row) {
        return switch (row.result()) {
            case PASSED -> PASSED;
            case NOT_PASSED -> NOT_PASSED;
            case NO_MARK -> NO_MARK;
            case UNMATCHED -> UNMATCHED;
        };
    }

    public boolean shows(MarkRow row) {
        return switch (this) {
            case ALL -> true;
            case PASSED, NOT_PASSED, NO_MARK, UNMATCHED -> resultOf(row) == this;
            case LATE -> row.isLate();
            case DECISION -> row.decision().isPresent();
        };
    }

    public String label() {
        return label;
    }

    public Tone tone() {
        return tone;
    }

    /** What the page's script calls it. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}
