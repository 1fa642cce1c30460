package gossipkit.grading.gradebook.platform;

import gossipkit.grading.gradebook.table.NormalizedWords;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the {@link Logins login} in the names of clones, such as {@code ds-lab-ann-lee}. A login may have hyphens, so
 * one name does not show where it begins. But a git host puts the same text around each login: the "frame".
 */
public final class CloneNames {

    private final Roster roster;

    /** How many names have each frame. */
    private final Map<Frame, Integer> uses = new HashMap<>();

    /** How many names have a known login or a team inside each frame. */
    private final Map<Frame, Integer> hits = new HashMap<>();

    private final int count;

    private record Frame(String before, String after) {

        String inside(String name) {
            return name.substring(before.length(), name.length() - after.length());
        }

        int length() {
            return before.length() + after.length();
        }
    }

    /** @param names those of all submissions */
    public CloneNames(Roster roster, List<String> names) {
        this.roster = roster;
        this.count = names.size();
        if (!roster.logins().isEmpty()) {
            names.stream().map(CloneNames::plain).forEach(this::countFrames);
        }
    }

    private void countFrames(String name) {
        for (Frame frame : framesOf(name)) {
            uses.merge(frame, 1, Integer::sum);
            String inside = frame.inside(name);
            if (roster.logins().has(inside) || !roster.teams().named(inside).isEmpty()) {
                hits.merge(frame, 1, Integer::sum);
            }
        }
    }

    /** The owner of the login that the submission is named after; empty if it has no known login. */
    public Optional<NameMatch> authorOf(String submission) {
        String name = plain(submission);
        Optional<String> login = roster.logins().has(name)
                ? Optional.of(name)
                : likeliestFrameOf(name).map(frame -> frame.inside(name));
        return login.filter(roster.logins()::has).map(roster.logins()::ownerOf);
    }

    /** The frame with the most hits. Among equals, the login stands last, and is as long as possible. */
    private Optional<Frame> likeliestFrameOf(String name) {
        return framesOf(name).stream()
                .filter(frame -> frame.length() > 0 && hits.containsKey(frame) && isPlausible(frame))
                .max(Comparator.<Frame, Integer>comparing(hits::get)
                        .thenComparing(frame -> frame.after.isEmpty())
                        .thenComparing(Frame::length, Comparator.reverseOrder()));
    }

    /** One hit may be chance, as "lee" is in "bob-lee". It counts in most names' frame, or next to the lab's name. */
    private boolean isPlausible(Frame frame) {
        List<String> before = NormalizedWords.of(frame.before);
        List<String> after = NormalizedWords.of(frame.after);
        boolean followsLab = after.isEmpty() && !before.isEmpty() && isLabWord(before.getLast());
        boolean precedesLab = before.isEmpty() && !after.isEmpty() && isLabWord(after.get(0));
        return hits.get(frame) > 1 || 2 * uses.get(frame) > count || followsLab || precedesLab;
    }

    private boolean isLabWord(String word) {
        return roster.teams().hasOnlyLabWords(word);
    }

    /** Each way to cut a name in three at its punctuation. */
    private static List<Frame> framesOf(String name) {
        List<Integer> gaps = IntStream.rangeClosed(-1, name.length())
                .filter(index -> index < 0 || index == name.length() || !Character.isLetterOrDigit(name.charAt(index)))
                .boxed()
                .toList();
        List<Frame> frames = new ArrayList<>();
        for (int first = 0; first < gaps.size(); first++) {
            for (int end : gaps.subList(first + 1, gaps.size())) {
                frames.add(new Frame(name.substring(0, gaps.get(first) + 1), name.substring(end)));
            }
        }
        return frames;
    }

    private static String plain(String name) {
        return TypedNameMatcher.withoutEnding(name).toLowerCase(Locale.ROOT);
    }
}
