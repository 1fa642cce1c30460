package gossipkit.grading.gradebook.ledger;

/** What the instructor's tables say of one learner. */
public record Author(Entries entries, WorksheetRow row) {

    /** Stands in for the author of a submission that counts for nobody. */
    public static final Author NOBODY = new Author(Entries.NONE, WorksheetRow.NONE);
}
