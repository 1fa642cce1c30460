package gossipkit.grading.gradebook.versions;

import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.handin.Notice;
import gossipkit.grading.report.marking.Mark;
import java.util.Optional;

/**
 * A commit that does not count, but that the instructor might count. Its notice shows the mark that it would give.
 *
 * @param code the files, with a name of their own under which the gradebook stores their scores
 * @param lateDays what the commit would cost if it counted
 * @param insteadOf the name of a version that may not be the learner's own. If it is present, the notice is given if
 *     that version counts, and earns more than this one. Otherwise it is given if this one would gain.
 */
public record OtherVersion(Submission code, long lateDays, Notice notice, Optional<String> insteadOf) {

    /** @param other this version's mark; empty if it has no score */
    Optional<Notice> noticeFor(Optional<Mark> given, Optional<Mark> other) {
        if (other.isEmpty()) {
            return Optional.of(new Notice(
                    notice.kind(),
                    notice.text() + ". The kit cannot compute the other mark",
                    "look at that commit, and set mark in --adjust"));
        }
        int gain = given.map(own -> VersionContest.WORST_FIRST.compare(other.get(), own))
                .orElse(1);
        return Optional.of(new Notice(notice.kind(), notice.text(), notice.remedy(), other.map(Mark::points)))
                .filter(any -> insteadOf.isPresent() ? gain < 0 : gain > 0);
    }
}
