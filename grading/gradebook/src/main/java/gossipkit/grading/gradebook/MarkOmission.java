package gossipkit.grading.gradebook;

import gossipkit.grading.gradebook.handin.Notice;
import java.util.Optional;

/**
 * Why the gradebook writes no mark for a learner into the file for the learning platform.
 *
 * @param text the learner reads it too
 * @param notice has the advice for the instructor, if the text has none
 */
record MarkOmission(Kind kind, String text, Optional<Notice> notice) {

    MarkOmission(Kind kind, String text) {
        this(kind, text, Optional.empty());
    }

    enum Kind {
        /** The learner has handed in nothing, and nothing suggests otherwise. */
        NO_SUBMISSION,
        /** There is no mark, for a reason that the instructor should look at. */
        NO_MARK,
        /** The roster allows no change. */
        LOCKED,
        /** The roster has another mark, which {@code --overwrite} would replace. */
        OTHER_MARK
    }

    static MarkOmission noMark(String text) {
        return new MarkOmission(Kind.NO_MARK, text);
    }

    static MarkOmission of(Notice notice) {
        return new MarkOmission(Kind.NO_MARK, notice.text(), Optional.of(notice));
    }

    /** Appends to the text and changes the kind to {@code NO_MARK}. An empty argument changes nothing. */
    MarkOmission and(String circumstance) {
        return circumstance.isEmpty() ? this : new MarkOmission(Kind.NO_MARK, text + circumstance, notice);
    }
}
