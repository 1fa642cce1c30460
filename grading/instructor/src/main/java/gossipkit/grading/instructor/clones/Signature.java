package gossipkit.grading.instructor.clones;

import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jgit.util.RawParseUtils;

/** The author or the committer of a commit, with the date that they gave. */
public record Signature(String name, String address, Instant date) {

    private static final Pattern LINE = Pattern.compile("([^<]*+)<([^>]*+)>(?:\\h*(-?\\d{1,11})\\b)?");
    private static final int CHARS_MAX = 500;

    /** Stands for a date that cannot be read. Such a commit is never in time by its date alone. */
    private static final Instant NO_DATE = Instant.parse("9999-01-01T00:00:00Z");

    /** JGit's own parser throws on an odd date or time zone, which must not make the whole history unreadable. */
    static Signature at(byte[] commit, int start) {
        int end = Math.min(RawParseUtils.nextLF(commit, start), start + CHARS_MAX);
        Matcher line = LINE.matcher(RawParseUtils.decode(commit, start, end));
        if (!line.lookingAt()) {
            return new Signature("", "", NO_DATE);
        }
        Instant date = line.group(3) == null ? NO_DATE : Instant.ofEpochSecond(Long.parseLong(line.group(3)));
        return new Signature(line.group(1).strip(), line.group(2), date);
    }
}
