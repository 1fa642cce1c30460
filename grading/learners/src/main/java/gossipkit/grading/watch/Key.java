package gossipkit.grading.watch;

import gossipkit.grading.core.lab.CourseTerms;
import java.util.Arrays;
import java.util.Optional;

/** What a user can ask for with one key. */
enum Key {
    HINT('h'),
    NEXT('n'),
    PREVIOUS('p'),
    MORE('m'),
    ALL('a'),
    QUIT('q');

    private final char letter;

    Key(char letter) {
        this.letter = letter;
    }

    /** The key with that character, in upper case too; empty for all others. */
    static Optional<Key> of(int character) {
        return Arrays.stream(values())
                .filter(key -> key.letter == Character.toLowerCase(character))
                .findFirst();
    }

    /** What each key does, in a line. It leaves out a key that does nothing in that course. */
    static String legend(CourseTerms terms) {
        String hint = terms.allowsHint(2) ? "  h next hint" : "";
        return "q quit" + hint + "  m more  n/p next, previous failure  a grade all again";
    }
}
