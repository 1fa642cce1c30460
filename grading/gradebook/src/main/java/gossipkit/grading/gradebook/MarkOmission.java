package gossipkit.grading.gradebook;

/** Why the gradebook writes no mark for a learner into the file for the learning platform. */
record MarkOmission(Kind kind, String text) {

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

    /** Appends to the text and changes the kind to {@code NO_MARK}. An empty argument changes nothing. */
    MarkOmission and(String circumstance) {
        return circumstance.isEmpty() ? this : noMark(text + circumstance);
    }
}
