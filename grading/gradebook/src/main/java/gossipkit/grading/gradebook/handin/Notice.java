package gossipkit.grading.gradebook.handin;

import gossipkit.grading.core.result.Points;
import gossipkit.grading.gradebook.platform.SubmissionStatus;
import gossipkit.grading.report.marking.LearnerTerms;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A doubtful case in a batch, for the instructor to review. The kit applies its usual rule, and the notice says how to
 * decide differently.
 *
 * @param remedy what to type or do to decide differently; empty if there is nothing to do
 * @param otherMark the mark after that other decision, if it is known
 */
public record Notice(Kind kind, String text, String remedy, Optional<Points> otherMark) {

    /** Outputs group notices by kind, in this order. Those that can change a mark come first. */
    public enum Kind {
        UNMATCHED("The author of a submission is not clear", Answer.NONE),
        NO_MARK("There is no mark yet", Answer.MARK),
        NO_SUBMISSION("Nothing was handed in", Answer.MARK),
        NOT_WRITTEN("The mark is not written", Answer.NONE),
        /** Ungraded code: on another branch, not checked out, or replaced by a late upload. */
        OTHER_WORK("Other work was not graded", Answer.MARK),
        VERSION("One of several versions was graded", Answer.MARK),
        HAND_IN("The hand-in time is in doubt", Answer.MARK),
        LATE("The platform says late", Answer.MARK),
        DRAFT("A draft was graded", Answer.MARK),
        CONTRADICTION("The worksheet does not fit the download", Answer.MARK),
        UNUSED_ENTRY("An entry of yours has no effect", Answer.NONE),
        GROUP_SPELLING("Group names differ only in spelling", Answer.MARK),
        LIMIT("A limit stopped the code", Answer.MARK_OR_POINTS),
        NOT_RUN("Checks did not run", Answer.MARK_OR_POINTS),
        FORBIDDEN("Forbidden code was found", Answer.MARK_OR_POINTS),
        GIVEN_FILE("A given file was changed", Answer.MARK_OR_POINTS),
        WRONG_TESTS("Tests fail on the reference", Answer.MARK_OR_POINTS),
        ZERO("The mark is 0", Answer.MARK_OR_POINTS),
        PLATFORM("The platform may store another mark", Answer.NONE),
        CHANGE("The upload changes a mark", Answer.NONE),
        COMMENT("The upload affects your comment", Answer.NONE),
        INCOMPLETE_REPORT("The cohort report is incomplete", Answer.NONE);

        private final String title;
        private final Answer answer;

        Kind(String title, Answer answer) {
            this.title = title;
            this.answer = answer;
        }

        /** A heading that is true of each such notice, and names nobody. */
        public String title() {
            return title;
        }

        /** Whether the instructor has settled a notice of this kind in {@code --adjust}. */
        public boolean isAnsweredBy(LearnerTerms terms) {
            return answer != Answer.NONE && terms.mark.isPresent()
                    || answer == Answer.MARK_OR_POINTS && !terms.corrections.isEmpty();
        }
    }

    /** The columns of {@code --adjust} that settle a notice. */
    private enum Answer {
        NONE,
        MARK,
        MARK_OR_POINTS
    }

    public Notice(Kind kind, String text, String remedy) {
        this(kind, text, remedy, Optional.empty());
    }

    public Notice(Kind kind, String text) {
        this(kind, text, "");
    }

    /** A notice of lateness. The days may be deducted already, so its remedy offers to confirm them. */
    static Notice late(String text) {
        return new Notice(Kind.LATE, text, "to confirm or change that, set days in --adjust");
    }

    public String line() {
        return text
                + (remedy.isEmpty() ? "" : ": " + remedy)
                + otherMark.map(other -> " (other mark: " + other + ")").orElse("");
    }

    /** The notice for a changed row whose comment has text by the instructor. */
    public static final Notice FLATTENED_COMMENT = new Notice(
            Kind.COMMENT,
            "your comment stays, but loses any links, lists and <bracketed> words: the platform does not export them");

    /**
     * The notices for a learner whose submission is in the folder.
     *
     * @param countedLateness how many late days count, in words; empty if lateness is not counted
     * @param isUpload whether the submission comes from a platform's download
     */
    static List<Notice> of(SubmissionStatus status, Optional<String> countedLateness, boolean isUpload) {
        List<Notice> all = new ArrayList<>();
        status.lateness()
                .map(late -> late
                        + countedLateness.orElse(
                                ", which costs nothing without --late-from-roster, or \"late\" in course.yaml"))
                .ifPresent(text -> all.add(late(text)));
        switch (status.state()) {
            case DRAFT ->
                all.add(new Notice(
                        Kind.DRAFT,
                        "this is a draft, which was not submitted",
                        "if it is not to count, set mark in --adjust"));
            case REOPENED ->
                all.add(new Notice(
                        Kind.CONTRADICTION,
                        "the attempt was reopened, so this may be an earlier one",
                        "download it again, or set mark in --adjust"));
            case NONE -> {
                if (isUpload) {
                    all.add(new Notice(
                            Kind.CONTRADICTION,
                            "has no submission in the worksheet, which may be outdated or another assignment's",
                            "download the worksheet again"));
                }
            }
            default -> {}
        }
        return all;
    }
}
