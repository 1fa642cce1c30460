package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.UsageError;
import java.util.regex.Pattern;

/**
 * Where a queue is.
 *
 * @param url a JDBC URL of PostgreSQL
 */
public record QueueAddress(String url) {

    private static final String PREFIX = "jdbc:postgresql:";
    private static final Pattern PASSWORD = Pattern.compile("(?i)[?&]password=|//[^/?]*:[^/?]*@");

    /** @throws UsageError if it is no such URL, or has a password */
    public QueueAddress {
        if (!url.startsWith(PREFIX)) {
            throw new UsageError(
                    "--queue takes the JDBC URL of a PostgreSQL database, such as " + PREFIX + "//host/database");
        }
        if (PASSWORD.matcher(url).find()) {
            throw new UsageError("the URL of --queue has a password, and other users can read command lines: move it"
                    + " to ~/.pgpass, as the line host:port:database:user:password");
        }
    }

    /** Without what comes after the question mark: the password of a key file, perhaps. */
    @Override
    public String toString() {
        return url.replaceFirst("\\?.*", "");
    }
}
