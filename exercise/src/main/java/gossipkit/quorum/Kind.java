package gossipkit.quorum;

/** The three phases of a broadcast. Its origin is the member that starts it. */
public enum Kind {
    /** The origin says: "This is my payload." */
    PROPOSE,
    /** A member says: "The origin told me this." */
    ECHO,
    /** A member says: "Nothing else can win." */
    READY
}
