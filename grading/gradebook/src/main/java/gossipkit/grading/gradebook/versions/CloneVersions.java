package gossipkit.grading.gradebook.versions;

import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.report.marking.LearnerTerms;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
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
        Optional<BigDecimal> given = givenDays(terms);
        if (given.isPresent() && version.equals(newest)) {
            return given;
        }
        long most = Math.max(daysAllowed, given.map(CloneVersions::roundedUp).orElse(0L));
        return Optional.of(given.map(byDate::min).orElse(byDate)).filter(any -> version.listedDay() <= most);
    }

    /**
     * Days that the instructor has given for late work may not be meant for code that came even later, such as a
     * published solution. Zero days excuse all lateness, and so raise no doubt.
     */
    Optional<Doubt> doubtAbout(Version version, LearnerTerms terms, LatePolicy policy) {
        long given = givenDays(terms).map(CloneVersions::roundedUp).orElse(0L);
        LongPredicate earnsPoints = day -> day <= given || day <= daysAllowed && !policy.costsEverything(day);
        boolean followsAcceptedWork = given > 0
                && !earnsPoints.test(version.listedDay())
                && all.stream()
                        .anyMatch(other ->
                                other.hasWork() && other.listedDay() > 0 && earnsPoints.test(other.listedDay()));
        return version.doubt()
                .or(() -> Optional.of(new Doubt(
                                "the late days that you entered may be meant for earlier work",
                                "to accept it, set until in place of days. Otherwise set mark in --adjust"))
                        .filter(any -> followsAcceptedWork));
    }

    private static Optional<BigDecimal> givenDays(LearnerTerms terms) {
        return terms.lateDays.filter(any -> terms.hasTypedDays || terms.isLate());
    }

    private static long roundedUp(BigDecimal days) {
        return (long) Math.ceil(days.doubleValue());
    }
}
