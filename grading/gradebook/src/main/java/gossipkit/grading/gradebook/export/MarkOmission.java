package gossipkit.grading.gradebook.export;

import gossipkit.grading.gradebook.ledger.Notice;

/** Why no mark for a learner goes into the file for the learning platform. The learner reads the notice's text too. */
record MarkOmission(Kind kind, Notice notice) {

    enum Kind {
        /** The decision gives none. */
        NO_MARK,
        /** The roster allows no change. */
        LOCKED,
        /** The roster has another mark, which {@code --overwrite} would replace. */
        OTHER_MARK
    }

    MarkOmission(Kind kind, String text) {
        this(kind, new Notice(Notice.Kind.NOT_WRITTEN, text));
    }

    String text() {
        return notice.text();
    }
}
