package gossipkit.grading.gradebook.versions;

import gossipkit.grading.report.marking.LearnerTerms;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The different versions of one clone, and which of them the course accepts.
 *
 * @param all in the order of their days
 * @param newest the one with the code that the learner wrote last, however late that was
 * @param daysAllowed how many late days the course accepts
 */
public record CloneVersions(List<Version> all, Version newest, long daysAllowed) {

    public CloneVersions withNewest(Version version) {
        return new CloneVersions(Stream.concat(all.stream(), Stream.of(version)).toList(), version, daysAllowed);
    }

    public boolean hasLateVersion() {
        return all.stream().anyMatch(version -> version.lateDays() > 0);
    }

    /**
     * The late days that a version costs a learner; empty if it is not accepted. Days that the instructor has given
     * date the newest code, and no other version costs more.
     */
    Optional<BigDecimal> lateDaysOf(Version version, LearnerTerms terms) {
        BigDecimal byDate = BigDecimal.valueOf(version.lateDays());
        Optional<BigDecimal> given = terms.lateDays.filter(any -> terms.hasTypedDays || terms.isLate());
        if (given.isPresent() && version.equals(newest)) {
            return given;
        }
        long most = Math.max(
                daysAllowed,
                given.map(days -> (long) Math.ceil(days.doubleValue())).orElse(0L));
        return Optional.of(given.map(byDate::min).orElse(byDate)).filter(any -> version.listedDay() <= most);
    }
}
