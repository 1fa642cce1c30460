package gossipkit.grading.gradebook.ledger;

/** Words a count. */
public final class Plural {

    private Plural() {}

    public static String counted(long count, String one, String several) {
        return count + " " + (count == 1 ? one : several);
    }
}
