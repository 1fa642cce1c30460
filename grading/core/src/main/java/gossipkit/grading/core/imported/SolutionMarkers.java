package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.JavaLexer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the parts of a teacher's file that comments such as {@code BEGIN SOLUTION} mark as solution or hidden. A stub
 * line, such as {@code // STUB: return 0;}, holds code for learners. RepoBee is a course tool with markers of its own.
 */
public final class SolutionMarkers {

    private static final String TOPIC = "(?:(?:MODEL |SAMPLE |REFERENCE )?SOLUTIONS?(?: CODE)?|STRIP|ANSWER|HIDE"
            + "|(?:HIDDEN|PRIVATE|SECRET)(?: TESTS?)?|REPOBEE SANITIZER)";
    private static final String OPENS = "(?:BEGIN|START)(?: OF)? ?" + TOPIC + "(?: NO PROMPT| Q?\\d+\\w?)?|" + TOPIC
            + " ?(?:BEGIN|START)S?(?: HERE)?|REPOBEE SANITIZER BLOCK";
    private static final String OPENS_WITH_TITLE = "(?:BEGIN|START)(?: OF)? (?!PRIVATE (?!TEST))" + TOPIC + " .*";
    private static final String CLOSES =
            "(?:END|STOP)(?: OF)? ?" + TOPIC + "(?: Q?\\d+\\w?)?|" + TOPIC + " ?(?:END|STOP)S?(?: HERE)?";
    private static final String WHOLE_FILE = "(?:SOLUTION|HIDDEN) FILE|REPOBEE SANITIZER SHRED";
    private static final String REPLACES = "REPOBEE SANITIZER REPLACE WITH";
    private static final Pattern STUB = Pattern.compile("(?s)(?:STUB:|STUDENT\\s)\\s*(.*)");
    private static final Pattern JAVA_COMMENT = Pattern.compile("//[^\r\n]*|(?s)/\\*.*?\\*/");
    private static final Pattern OTHER_COMMENT =
            Pattern.compile("(?<!`)<!--(?s:.*?)-->|(?m)(?<=^[ \t]{0,40})(?://|/\\*|#|%|--|REPOBEE-).*");

    private final String text;
    private final boolean isJava;
    private final List<Comment> comments = new ArrayList<>();

    /** A marked part with its markers: a solution, or else hidden or private. Learners get {@code replacement}. */
    public record Region(int start, int end, boolean isSolution, String replacement) {}

    /** {@code body} is the text without comment signs. {@code words} is also upper case, without punctuation. */
    private record Comment(int start, int end, String body, String words) {

        static Comment of(MatchResult match) {
            String body = match.group()
                    .replaceAll("^(?:/[/*]+|<!--|[#%-]+)|(?:\\*/|-->)$", "")
                    .strip();
            // A title after ": " or " (" is no part of a marker in capitals.
            String words =
                    body.replaceFirst("(?s)(?<=[A-Z]{3})(?::\\s|\\s\\().*", "").replaceAll("[^\\p{L}\\p{N}]+", " ");
            return new Comment(match.start(), match.end(), body, words.strip().toUpperCase(Locale.ROOT));
        }

        boolean is(String marker) {
            return words.matches(marker);
        }

        boolean isSolution() {
            return !is(".*(?:HID|PRIVATE|SECRET).*");
        }

        /** False for "Solution starts here", a hint to a learner, or "BEGIN PRIVATE" above private methods. */
        boolean isUnmistakable() {
            return body.replaceAll("[\\W_]+", " ").contains(words) && !is(".*(?:HERE|ANSWER|PRIVATE(?! TEST)).*");
        }
    }

    private SolutionMarkers(String path, String text) {
        this.text = text;
        this.isJava = path.endsWith(".java");
        if (!isJava) {
            read(OTHER_COMMENT, 0, text.length());
            return;
        }
        int gapStart = 0;
        for (JavaLexer.Token token : JavaLexer.scan(text)) {
            read(JAVA_COMMENT, gapStart, token.start());
            gapStart = token.end();
        }
        read(JAVA_COMMENT, gapStart, text.length());
    }

    /** The marked parts of a file, in order. They do not overlap. */
    public static List<Region> in(String path, String text) {
        return new SolutionMarkers(path, text).regions();
    }

    /** The text that learners get; empty if the whole file is marked. */
    public static String strip(String path, String text) {
        StringBuilder left = new StringBuilder();
        int copied = 0;
        for (Region region : in(path, text)) {
            left.append(text, Math.min(copied, region.start()), region.start()).append(region.replacement());
            copied = region.end();
            int line = left.lastIndexOf("\n") + 1;
            int next = text.indexOf('\n', copied) + 1;
            if (next > 0 && (left.substring(line) + text.substring(copied, next)).isBlank()) { // drop the emptied line
                left.setLength(line);
                copied = next;
            }
        }
        return left + text.substring(copied);
    }

    private void read(Pattern comment, int start, int end) {
        comment.matcher(text).region(start, end).results().map(Comment::of).forEach(comments::add);
    }

    private List<Region> regions() {
        for (Comment comment : comments) {
            if (comment.is(WHOLE_FILE) && comment.isUnmistakable()) {
                return List.of(new Region(0, text.length(), comment.isSolution(), ""));
            }
        }
        List<Region> regions = new ArrayList<>();
        int next = 0;
        while (next < comments.size()) {
            Comment first = comments.get(next++);
            int last = first.is(OPENS + "|" + OPENS_WITH_TITLE) ? closingMarkerIndex(next) : -1;
            if (last >= 0) {
                String replacement = replacement(comments.subList(next, last), first);
                regions.add(new Region(first.start(), comments.get(last).end(), first.isSolution(), replacement));
                next = last + 1;
            } else if (first.is(OPENS) && first.isUnmistakable() && !mayBeQuoted(first)) {
                regions.add(new Region(first.start(), text.length(), first.isSolution(), ""));
                break;
            } else if (isJava && first.is(CLOSES) && first.isUnmistakable()) {
                // The opening marker is missing or misspelt, so all the text before may be private.
                int start = regions.isEmpty() ? 0 : regions.getLast().end();
                regions.add(new Region(start, first.end(), first.isSolution(), ""));
            } else if (!stubCode(first).isEmpty()) {
                regions.add(new Region(first.start(), first.end(), true, stubCode(first)));
            }
        }
        return regions;
    }

    /** A text file may quote a Java marker in an example. */
    private boolean mayBeQuoted(Comment marker) {
        return !isJava && text.startsWith("/", marker.start());
    }

    /** The index of the marker that closes the part opened just before the comment at {@code from}, or -1. */
    private int closingMarkerIndex(int from) {
        int depth = 1;
        int firstClosing = -1;
        for (int i = from; i < comments.size(); i++) {
            if (comments.get(i).is(OPENS)) {
                depth++;
            } else if (comments.get(i).is("(?:" + CLOSES + ")(?: .*)?")) {
                firstClosing = firstClosing < 0 ? i : firstClosing;
                if (--depth == 0) {
                    return i;
                }
            }
        }
        // The courses' own tools ignore an opening marker that is repeated by mistake.
        return firstClosing;
    }

    /** What learners get for a marked part: the text after a RepoBee REPLACE-WITH marker, or else its stub lines. */
    private String replacement(List<Comment> inside, Comment opening) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < inside.size(); i++) {
            if (inside.get(i).is(REPLACES)) {
                int end = comments.get(comments.indexOf(opening) + inside.size() + 1)
                        .start();
                String commentPrefix =
                        text.substring(opening.start(), opening.end()).split("\\s*\\w", 2)[0];
                return text.substring(inside.get(i).end(), end)
                        .replaceAll("(?m)^([ \t]*)" + Pattern.quote(commentPrefix), "$1")
                        .strip();
            }
            lines.add(stubCode(inside.get(i)));
        }
        lines.removeIf(String::isEmpty);
        String before = text.substring(text.lastIndexOf('\n', opening.start()) + 1, opening.start());
        return String.join((text.contains("\r\n") ? "\r\n" : "\n") + before.replaceAll("\\S", " "), lines);
    }

    /** The code of a stub line, or nothing: "STUDENT NAME:" and "STUB: not done yet" are ordinary comments. */
    private String stubCode(Comment comment) {
        Matcher stub = STUB.matcher(comment.body());
        if (!stub.matches()) {
            return "";
        }
        String code = stub.group(1);
        // Code ends in ";" or a brace, or is a comment. In a file with an opening marker, weaker signs are enough.
        boolean isCode = code.matches("(?s).*[;{}]\\s*(?:/[/*].*)?|/[/*].*")
                || (comment.body().startsWith("STUB") || code.matches("(?s)(?![A-Z]{2}).*[(=@].*"))
                        && comments.stream().anyMatch(other -> other.is(OPENS));
        return isCode ? code : "";
    }
}
