package gossipkit.grading.endtoend.releases;

/**
 * A result of the last release that this kit does not give.
 *
 * @param what such as {@code exit code: 0 -> 2}
 */
record Difference(String step, String what) {

    /** As a line of the table of corrections begins. */
    @Override
    public String toString() {
        return String.join(" | ", step, what);
    }
}
