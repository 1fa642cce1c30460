package gossipkit.grading.instructor.classroom.handin;

import gossipkit.grading.core.result.Points;
import gossipkit.grading.instructor.classroom.platform.SubmissionStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A doubt about a mark. The kit keeps its rule, and says what another reasonable reading would give.
 *
 * @param text what the kit has found
 * @param remedy what to type or do for the other reading; empty if there is nothing to do
 * @param otherMark the mark by the other reading, if it is known
 */
public record Notice(Kind kind, String text, String remedy, Optional<Points> otherMark) {

    /** Each kind is a list of its own, so that many of one kind do not hide another. */
    public enum Kind {
        /** Code that is not graded: on another branch, not checked out, within the grace, or replaced by late code. */
        OTHER_WORK,
        /** Which of several versions was graded. */
        VERSION,
        /** The hand-in time is unknown, or may be later than the work. */
        HAND_IN,
        /** The platform calls the submission late. */
        LATE,
        /** A line or cell of the instructor's has no effect. */
        UNUSED_ENTRY,
        GROUP_SPELLING,
        /** The platform may store another mark than the one that is uploaded. */
        PLATFORM,
        CHANGE,
        DRAFT,
        CONTRADICTION,
        COMMENT
    }

    public Notice(Kind kind, String text, String remedy) {
        this(kind, text, remedy, Optional.empty());
    }

    public Notice(Kind kind, String text) {
        this(kind, text, "");
    }

    /** The notice for a changed row that has text of the instructor's. */
    public static final Notice FLATTENED_COMMENT = new Notice(
            Kind.COMMENT,
            "your comment stays, but loses any links, lists and <bracketed> words: the platform does not export them");

    /**
     * The notices for a learner whose submission is in the folder.
     *
     * @param counted how many late days count, in words; empty if lateness is not counted
     */
    static List<Notice> of(SubmissionStatus status, Optional<String> counted) {
        List<Notice> all = new ArrayList<>();
        status.lateness()
                .map(late -> late
                        + counted.orElse(
                                ", which costs nothing without --late-from-roster, or \"late\" in course.yaml"))
                .ifPresent(text -> all.add(new Notice(Kind.LATE, text)));
        switch (status.state()) {
            case DRAFT -> all.add(new Notice(Kind.DRAFT, "this is a draft, which was not submitted"));
            case REOPENED ->
                all.add(new Notice(Kind.CONTRADICTION, "the attempt was reopened, so this may be an earlier one"));
            case NONE ->
                all.add(new Notice(
                        Kind.CONTRADICTION,
                        "has no submission in the worksheet, which may be outdated or another assignment's"));
            default -> {}
        }
        return all;
    }
}
