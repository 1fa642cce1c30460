package gossipkit.grading.gradebook.export;

/**
 * A line for {@code --adjust} that settles a notice.
 *
 * @param purpose what the line does, and what the instructor has to fill in
 * @param csv the header and the line. A table may repeat its header, and one with other columns is refused, so a pasted
 *     value never lands in the wrong column
 */
public record AdjustLine(String purpose, String csv) {

    /** For an anonymous report, since each line names a learner. */
    static final AdjustLine HIDDEN = new AdjustLine("See " + MarkExport.MARKS + ".", "");
}
