package gossipkit.grading.gradebook.table;

/** How large the file of a {@link Table} may be. */
record SizeLimit(int rows, int megabytes) {

    static final SizeLimit OF_INPUT = new SizeLimit(Table.ROWS_MAX, 20);

    /** A table that the kit writes can be larger than its inputs: it has remarks, and lines for each hand-in. */
    static final SizeLimit OF_RESULTS = new SizeLimit(10 * OF_INPUT.rows, 10 * OF_INPUT.megabytes);

    int bytes() {
        return megabytes * 1_000_000;
    }
}
