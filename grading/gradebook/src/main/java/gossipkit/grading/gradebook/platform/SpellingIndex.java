package gossipkit.grading.gradebook.platform;

import gossipkit.grading.core.base.NearestNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.commons.lang3.StringUtils;

/**
 * Finds the words within two edits of a text, without comparing it with each of them. It walks a trie, which branches
 * most near its root. One half of the text has at most one of the edits, so a second trie has the words reversed, and
 * both walks allow only one edit in the half that they read first.
 */
final class SpellingIndex {

    private static final int EDITS_MAX = 2;

    /** Only this many letters of a word are compared, which limits the depth of the recursion. */
    private static final int LETTERS_MAX = 200;

    private final Node forward = new Node(' ');
    private final Node backward = new Node(' ');

    private static final class Node {
        private final char letter;
        private final List<Node> children = new ArrayList<>();
        private Optional<String> word = Optional.empty();

        Node(char letter) {
            this.letter = letter;
        }

        void add(String letters, String whole) {
            Node node = this;
            for (char next : letters.toCharArray()) {
                node = node.child(next);
            }
            node.word = Optional.of(whole);
        }

        private Node child(char next) {
            for (Node child : children) {
                if (child.letter == next) {
                    return child;
                }
            }
            Node added = new Node(next);
            children.add(added);
            return added;
        }

        /** Adds the words below this node. The text up to {@code index} has led here, with that many edits. */
        void collect(String text, int index, int edits, Set<String> found) {
            boolean hasLetter = index < text.length();
            boolean mayEdit = edits < (index < text.length() / 2 ? 1 : EDITS_MAX);
            if (!hasLetter) {
                word.ifPresent(found::add);
            } else if (mayEdit) {
                collect(text, index + 1, edits + 1, found);
            }
            for (Node child : children) {
                if (hasLetter && child.letter == text.charAt(index)) {
                    child.collect(text, index + 1, edits, found);
                } else if (mayEdit) {
                    // The text lacks the child's letter, or has another one in its place.
                    child.collect(text, index, edits + 1, found);
                    child.collect(text, Math.min(index + 1, text.length()), edits + 1, found);
                }
            }
        }
    }

    void add(String word) {
        String letters = StringUtils.left(word, LETTERS_MAX);
        forward.add(letters, word);
        backward.add(StringUtils.reverse(letters), word);
    }

    /** The candidates for {@link NearestNames#misspelt}. */
    SortedSet<String> near(String text) {
        String letters = StringUtils.left(text, LETTERS_MAX);
        SortedSet<String> found = new TreeSet<>();
        forward.collect(letters, 0, 0, found);
        backward.collect(StringUtils.reverse(letters), 0, 0, found);
        return found;
    }
}
