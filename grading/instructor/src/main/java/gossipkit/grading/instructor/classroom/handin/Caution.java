package gossipkit.grading.instructor.classroom.handin;

import gossipkit.grading.instructor.classroom.platform.SubmissionStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Something that the instructor should know about a submission. It changes no mark. */
public record Caution(Kind kind, String text) {

    /** Each kind is a list of its own on the screen, so that many of one kind do not hide another. */
    public enum Kind {
        CHANGE,
        LATE,
        HAND_IN,
        VERSION,
        DRAFT,
        CONTRADICTION,
        COMMENT
    }

    /** The caution for a changed row that has text of the instructor's. */
    public static final Caution FLATTENED_COMMENT = new Caution(
            Kind.COMMENT,
            "your comment stays, but loses any links, lists and <bracketed> words: the platform does not export them");

    /**
     * The cautions for a learner whose submission is in the folder.
     *
     * @param counted how many late days count, in words; empty if lateness is not counted
     */
    static List<Caution> of(SubmissionStatus status, Optional<String> counted) {
        List<Caution> all = new ArrayList<>();
        status.lateness()
                .map(late -> late
                        + counted.orElse(
                                ", which costs nothing without --late-from-roster, or \"late\" in course.yaml"))
                .ifPresent(text -> all.add(new Caution(Kind.LATE, text)));
        switch (status.state()) {
            case DRAFT -> all.add(new Caution(Kind.DRAFT, "this is a draft, which was not submitted"));
            case REOPENED ->
                all.add(new Caution(Kind.CONTRADICTION, "the attempt was reopened, so this may be an earlier one"));
            case NONE ->
                all.add(new Caution(
                        Kind.CONTRADICTION,
                        "has no submission in the worksheet, which may be outdated or another assignment's"));
            default -> {}
        }
        return all;
    }
}
