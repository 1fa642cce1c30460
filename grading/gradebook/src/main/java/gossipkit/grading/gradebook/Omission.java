package gossipkit.grading.gradebook;

/** Why no mark of a learner goes to the platform. */
record Omission(Kind kind, String text) {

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

    static Omission noMark(String text) {
        return new Omission(Kind.NO_MARK, text);
    }

    /** Adds a circumstance to look at, unless it is empty. */
    Omission and(String circumstance) {
        return circumstance.isEmpty() ? this : noMark(text + circumstance);
    }
}
