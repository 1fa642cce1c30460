package gossipkit.grading.gradebook.ledger;

import gossipkit.grading.core.search.Submission;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One state of a clone's code: a commit, or the files in the folder.
 *
 * @param files have a name of their own, under which their scores are entered
 * @param label says which commit this is
 * @param reason says why it is listed; may be empty
 * @param question what the instructor is told if this version has, or would have, the best mark
 * @param earlier the versions of the same late day before this one, the newest first. Reading them takes long, so it
 *     waits until this one is known not to compile
 */
public record Version(
        HandIn handIn,
        Submission files,
        String label,
        String reason,
        Content content,
        Standing standing,
        Optional<Notice> question,
        Supplier<List<Version>> earlier) {

    public enum Content {
        WORK,
        /** The starter, as the kit knows it. */
        STARTER,
        /** Other code from the handout's repository. */
        INSTRUCTORS,
        /** None of the lab's code. */
        MISSING
    }

    public enum Standing {
        /** It counts if the course accepts its day, and it has the best mark. */
        CANDIDATE,
        /** The instructor has named it. It counts if the course accepts the day since which its code is there. */
        CHOSEN,
        /** The kit cannot tell whether it is a candidate. If it would win, there is no mark. */
        DOUBTED,
        /** It does not count, but the instructor might want it to. */
        ASIDE,
        /** It is aside, but older than the last candidate. So it matters only if an earlier one counts instead. */
        OLDER_ASIDE,
        /** Later commits have replaced it, so it only shows since when its code is there. */
        REPLACED,
        /** It ends a late day with the code of an earlier candidate, so it matters only if that does not compile. */
        REPEATED
    }

    public String name() {
        return files.name();
    }

    public boolean hasWork() {
        return content == Content.WORK;
    }

    public boolean is(Standing some) {
        return standing == some;
    }

    public Version as(Standing other) {
        return new Version(handIn, files, label, reason, content, other, question, earlier);
    }

    public Version as(Standing other, Notice notice) {
        return new Version(handIn, files, label, reason, content, other, Optional.of(notice), earlier);
    }

    /** This version, with the instructor's code counting as the learner's. */
    public Version asWork() {
        Content own = content == Content.INSTRUCTORS ? Content.WORK : content;
        return new Version(handIn, files, label, reason, own, standing, question, earlier);
    }

    /** This version, as if it had been handed in at that time. */
    public Version at(LocalDateTime time) {
        HandIn other = new HandIn(handIn.code(), time, handIn.evidence());
        return new Version(other, files, label, reason, content, standing, question, earlier);
    }

    /** This code, as the last of a later day that has those versions before it. */
    public Version repeatedAs(HandIn later, Supplier<List<Version>> before) {
        return new Version(later, files, label, reason, content, Standing.REPEATED, Optional.empty(), before);
    }

    @Override
    public String toString() {
        return label + (reason.isEmpty() ? "" : ", " + reason);
    }
}
