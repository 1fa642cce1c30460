package gossipkit.tests.quorum.history;

/** The numbers by which checks of release 1.1.0 name a {@link Payload}. */
@Deprecated(since = "1.2.0")
public final class Payloads {

    public static final int X = 0;
    public static final int Y = 1;
    public static final int Z = 2;
    public static final int EMPTY = 4;
    public static final int FULL = -1;
    public static final int TOO_LARGE = -3;

    private Payloads() {}
}
