package gossipkit.grading.core.base;

/** What became of a grade, apart from its score. */
public enum Verdict {
    /** The suite ran; the score counts. */
    GRADED,
    /** The sources do not compile: score 0. */
    NOT_COMPILED,
    /** There is no usable class of the lab: score 0. */
    NOT_FOUND,
    /** It uses something that the exercise forbids: score 0. */
    FORBIDDEN,
    /** The grader failed, not the subject: there is no score. */
    GRADER_ERROR,
    /** What was handed in cannot be opened, so nobody knows what is in it: there is no score. */
    UNREADABLE,
    /** It holds different copies of a class, and nothing tells which one is meant: there is no score. */
    AMBIGUOUS;

    /** Whether the score counts. If it does not, a gradebook keeps an empty cell. */
    public boolean hasScore() {
        return this != GRADER_ERROR && this != UNREADABLE && this != AMBIGUOUS;
    }
}
