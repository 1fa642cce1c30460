package gossipkit.tests.seal.harness;

/** How long ago a message of a "seal" history was sealed. Replay tokens hold the names or the ordinals. */
public enum Age {
    NONE,
    OLDEST_ALLOWED,
    JUST_TOO_OLD,
    NEWEST_ALLOWED,
    JUST_TOO_NEW,
    HALF_OF_ALLOWED,
    OF_1970,
    OF_THE_LAST_LONG,
    AHEAD_BEYOND_AN_INT;

    /** Returns the age, which is negative if the clock of the member that sealed the message is ahead. */
    long millis(long maxAgeMillis, long nowMillis) {
        return switch (this) {
            case NONE -> 0;
            case OLDEST_ALLOWED -> maxAgeMillis;
            case JUST_TOO_OLD -> maxAgeMillis + 1;
            case NEWEST_ALLOWED -> -maxAgeMillis;
            case JUST_TOO_NEW -> -maxAgeMillis - 1;
            case HALF_OF_ALLOWED -> maxAgeMillis / 2;
            case OF_1970 -> nowMillis;
            case OF_THE_LAST_LONG -> nowMillis - Long.MAX_VALUE;
            case AHEAD_BEYOND_AN_INT -> -(1L << Integer.SIZE);
        };
    }
}
