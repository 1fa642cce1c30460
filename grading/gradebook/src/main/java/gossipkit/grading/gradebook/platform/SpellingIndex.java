package gossipkit.grading.gradebook.platform;

import gossipkit.grading.core.base.NearestNames;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.commons.lang3.StringUtils;

/**
 * Finds the words within two edits of a text, without comparing it with each of them. It walks a trie, which branches
 * most near its root. One half of the text has at most one of the edits, so a second trie has the words reversed, and
 * both walks allow only one edit in the half that they read first.
 */
final class SpellingIndex {

    private static final int EDITS_MAX = 2;

    /** Longer words are left out: the time to find one grows with the square of its length. */
    private static final int LETTERS_MAX = 64;

    private final Node forward;
    private final Node backward;

    /**
     * A node of a trie, as a range of the sorted words. Storing a node for each letter would take too much memory.
     *
     * @param depth how many letters all words of the range have in common
     */
    private record Node(List<String> words, int from, int to, int depth) {

        static Node rootOf(Collection<String> words) {
            List<String> sorted = words.stream()
                    .filter(word -> word.length() <= LETTERS_MAX)
                    .sorted()
                    .distinct()
                    .toList();
            return new Node(sorted, 0, sorted.size(), 0);
        }

        /** Finds the words below this node. The text up to {@code index} has led here, with that many edits. */
        void collect(String text, int index, int edits, Consumer<String> found) {
            if (from == to) {
                return;
            }
            if (index < text.length()) {
                child(text.charAt(index)).collect(text, index + 1, edits, found);
            } else if (words.get(from).length() == depth) {
                found.accept(words.get(from));
            }
            if (edits < (index < text.length() / 2 ? 1 : EDITS_MAX)) {
                collectWithEdit(text, index, edits + 1, found);
            }
        }

        /** The text has a letter too many here, or lacks a child's letter, or has another one in its place. */
        private void collectWithEdit(String text, int index, int edits, Consumer<String> found) {
            int nextIndex = Math.min(index + 1, text.length());
            collect(text, nextIndex, edits, found);
            int start = startOf(Character.MIN_VALUE);
            while (start < to) {
                Node child = child(words.get(start).charAt(depth));
                child.collect(text, index, edits, found);
                child.collect(text, nextIndex, edits, found);
                start = child.to;
            }
        }

        private Node child(char letter) {
            return new Node(words, startOf(letter), startOf(letter + 1), depth + 1);
        }

        /** A binary search for the first word that goes on with that letter, or with a later one. */
        private int startOf(int letter) {
            int low = from;
            int high = to;
            while (low < high) {
                int middle = (low + high) / 2;
                String word = words.get(middle);
                if (word.length() == depth || word.charAt(depth) < letter) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }
    }

    SpellingIndex(Collection<String> words) {
        forward = Node.rootOf(words);
        backward = Node.rootOf(words.stream().map(StringUtils::reverse).toList());
    }

    /** The candidates for {@link NearestNames#misspelt}. */
    SortedSet<String> near(String text) {
        SortedSet<String> found = new TreeSet<>();
        forward.collect(text, 0, 0, found::add);
        backward.collect(StringUtils.reverse(text), 0, 0, word -> found.add(StringUtils.reverse(word)));
        return found;
    }
}
