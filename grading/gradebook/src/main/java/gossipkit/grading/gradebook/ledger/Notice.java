package gossipkit.grading.gradebook.ledger;

import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.marking.MarkTerms;
import java.util.Optional;

/**
 * A case for the instructor to review or to decide. It names the rule that applies, and says how to decide differently.
 *
 * @param remedy what to type or do; empty if there is nothing to do
 * @param otherMark the mark after that other decision, if it is known
 */
public record Notice(Kind kind, Rule rule, String text, String remedy, Optional<Points> otherMark) {

    /** The remedy for a hand-in time that is unknown or doubtful. */
    public static final String ENTER_DAYS = "enter any late days with --adjust";

    /** The remedy for late days without which there is no mark. */
    public static final String SET_DAYS = "enter them, or 0, in --late or as days in --adjust";

    /** Outputs group notices by kind, in this order. Those that can change a mark come first. */
    public enum Kind {
        UNMATCHED("The author of a submission is not clear", Rule.NAME, Answer.NONE),
        NO_MARK("There is no mark yet", Rule.UNSEEN_WORK, Answer.MARK),
        NO_SUBMISSION("Nothing was handed in", Rule.ONE_SUBMISSION, Answer.MARK),
        NOT_WRITTEN("The mark is not written", Rule.EXPORT, Answer.NONE),
        /** Ungraded code: on another branch, not checked out, or replaced by a late upload. */
        OTHER_WORK("Other work was not graded", Rule.OTHER_BRANCH, Answer.MARK),
        VERSION("One of several versions was graded", Rule.LAST_ATTEMPT, Answer.MARK),
        HAND_IN("The hand-in time is in doubt", Rule.LATE_DAYS, Answer.MARK),
        LATE("The platform says late", Rule.LATE_DAYS, Answer.MARK),
        DRAFT("A draft was graded", Rule.LAST_ATTEMPT, Answer.MARK),
        CONTRADICTION("The worksheet does not fit the download", Rule.LAST_ATTEMPT, Answer.MARK),
        UNUSED_ENTRY("An entry of yours has no effect", Rule.UNUSED_ENTRY, Answer.NONE),
        GROUP_SPELLING("Group names differ only in spelling", Rule.TEAM, Answer.MARK),
        LIMIT("A limit stopped the code", Rule.SCORE, Answer.MARK_OR_POINTS),
        NOT_RUN("Checks did not run", Rule.SCORE, Answer.MARK_OR_POINTS),
        FORBIDDEN("Forbidden code was found", Rule.SCORE, Answer.MARK_OR_POINTS),
        GIVEN_FILE("A given file was changed", Rule.SCORE, Answer.MARK_OR_POINTS),
        WRONG_TESTS("Tests fail on the reference", Rule.SCORE, Answer.MARK_OR_POINTS),
        ZERO("The mark is 0", Rule.SCORE, Answer.MARK_OR_POINTS),
        PLATFORM("The platform may store another mark", Rule.PLATFORM, Answer.NONE),
        CHANGE("The upload changes a mark", Rule.EXPORT, Answer.NONE),
        COMMENT("The upload affects your comment", Rule.EXPORT, Answer.NONE),
        INCOMPLETE_REPORT("The cohort report is incomplete", Rule.COHORT_REPORT, Answer.NONE);

        private final String title;
        private final Rule usualRule;
        private final Answer answer;

        Kind(String title, Rule usualRule, Answer answer) {
            this.title = title;
            this.usualRule = usualRule;
            this.answer = answer;
        }

        /** A heading that is true of each such notice, and names nobody. */
        public String title() {
            return title;
        }

        /** Whether {@code mark} in {@code --adjust} settles a notice of this kind. */
        public boolean isAnsweredByMark() {
            return answer != Answer.NONE;
        }

        /** Whether {@code points} in {@code --adjust} settle it too. */
        public boolean isAnsweredByPoints() {
            return answer == Answer.MARK_OR_POINTS;
        }

        /** Whether the instructor has settled a notice of this kind in {@code --adjust}. */
        public boolean isAnsweredBy(MarkTerms terms) {
            return isAnsweredByMark() && terms.mark().isPresent()
                    || isAnsweredByPoints() && !terms.corrections().isEmpty();
        }
    }

    /** The columns of {@code --adjust} that settle a notice. */
    private enum Answer {
        NONE,
        MARK,
        MARK_OR_POINTS
    }

    public Notice(Kind kind, Rule rule, String text, String remedy) {
        this(kind, rule, text, remedy, Optional.empty());
    }

    public Notice(Kind kind, String text, String remedy) {
        this(kind, kind.usualRule, text, remedy);
    }

    public Notice(Kind kind, String text) {
        this(kind, text, "");
    }

    public static Notice noMark(Rule rule, String text, String remedy) {
        return new Notice(Kind.NO_MARK, rule, text, remedy);
    }

    /** @param counts a subject, if any, and its verb */
    public static Notice onTime(String counts) {
        return new Notice(Kind.HAND_IN, counts + " as on time, since the hand-in time is unknown", ENTER_DAYS);
    }

    public Notice asNoMark(String otherText) {
        return new Notice(Kind.NO_MARK, rule, otherText, remedy, otherMark);
    }

    public Notice withText(String other) {
        return new Notice(kind, rule, other, remedy, otherMark);
    }

    public Notice withOtherMark(Optional<Points> other) {
        return new Notice(kind, rule, text, remedy, other);
    }

    public String line() {
        return text
                + (remedy.isEmpty() ? "" : ": " + remedy)
                + otherMark.map(other -> " (other mark: " + other + ")").orElse("")
                + " (" + rule.citation() + ")";
    }
}
