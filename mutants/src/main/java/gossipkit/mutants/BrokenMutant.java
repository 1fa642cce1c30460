package gossipkit.mutants;

/** A diff that is not what the catalogue asks of it: said in one line, without the diff's name. */
public final class BrokenMutant extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String lineStart;

    /** @param reason what is wrong with it */
    BrokenMutant(String reason) {
        this(reason, "");
    }

    /** @param lineStart how the line to blame begins */
    BrokenMutant(String reason, String lineStart) {
        super(reason);
        this.lineStart = lineStart;
    }

    /** The number of the line to blame in the text of the diff, or 0 if there is none. */
    public int lineIn(String diff) {
        int last = diff.lines().map(line -> line.startsWith(lineStart)).toList().lastIndexOf(true);
        return lineStart.isEmpty() ? 0 : last + 1;
    }
}
