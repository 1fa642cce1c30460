package gossipkit.grading.core.base;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Makes text with hashes in it readable: of each long string of hexadecimal digits, both ends are enough. */
public final class ShortHashes {

    private static final Pattern LONG = Pattern.compile("\\b([0-9a-f]{4})[0-9a-f]{16,}([0-9a-f]{4})\\b");

    private ShortHashes() {}

    /** {@code cdf3..d891} in place of 64 digits. Up to 23 digits stay as they are. */
    public static String in(String text) {
        return LONG.matcher(text).replaceAll("$1..$2");
    }

    /** Whether the text has two different hashes with the same short form. */
    public static boolean collideIn(String text) {
        List<String> hashes =
                LONG.matcher(text).results().map(MatchResult::group).distinct().toList();
        return hashes.stream().map(ShortHashes::in).distinct().count() < hashes.size();
    }
}
