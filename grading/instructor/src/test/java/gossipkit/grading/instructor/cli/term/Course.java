package gossipkit.grading.instructor.cli.term;

import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.random.RandomGenerator;

/**
 * The lab's settings in course.yaml.
 *
 * @param essayWorth the points of the part that the teacher marks, or 0 if there is none
 */
record Course(
        LocalDateTime deadline,
        ZoneId zone,
        Optional<Late> late,
        int passMark,
        Optional<Integer> maxIfNotPassed,
        int essayWorth) {

    record Late(int graceMinutes, int perDay, boolean percent, Optional<Integer> maxDays) {
        String settings() {
            String limit = maxDays.map(days -> ", maxDays: " + days).orElse("");
            return "{grace: %dm, perDay: %d%s%s}".formatted(graceMinutes, perDay, percent ? "%" : "", limit);
        }
    }

    /** Summer time begins on 14 March in New York, and on 28 March in Paris. */
    private static final List<String> DEADLINES =
            List.of("2027-03-13T23:59", "2027-03-27T12:00", "2027-12-31T23:59", "2027-07-31T17:30");

    private static final List<String> ZONES = List.of("Europe/Paris", "America/New_York", "+05:30");
    private static final List<Optional<Integer>> LIMITS = List.of(Optional.empty(), Optional.of(50), Optional.of(100));
    private static final List<Optional<Integer>> MAX_DAYS =
            List.of(Optional.of(2), Optional.empty(), Optional.of(1), Optional.of(0));
    private static final List<Integer> PASS_MARKS = List.of(70, 70, 70, 0, 70, 80, 50);

    /** The settings that choose a rule go round with the seed, so that the first few seeds have them all. */
    static Course generate(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        int turn = Math.toIntExact(seed);
        Late late = new Late(
                turn % 3 == 2 ? 0 : 15,
                List.of(7, 10, 40).get(random.nextInt(3)),
                random.nextBoolean(),
                MAX_DAYS.get(turn % MAX_DAYS.size()));
        return new Course(
                LocalDateTime.parse(DEADLINES.get(random.nextInt(DEADLINES.size()))),
                ZoneId.of(ZONES.get(random.nextInt(ZONES.size()))),
                Optional.of(late).filter(any -> turn % 5 != 2),
                PASS_MARKS.get(turn % PASS_MARKS.size()),
                LIMITS.get(turn % LIMITS.size()),
                turn % 11 % 2 == 1 ? 20 : 0);
    }

    Course withoutEssay() {
        return new Course(deadline, zone, late, passMark, maxIfNotPassed, 0);
    }

    String settings() {
        String time = Term.format(deadline, essayWorth > 0 ? "yyyy-MM-dd h:mm a" : "yyyy-MM-dd HH:mm");
        StringJoiner keys = new StringJoiner(", ");
        keys.add("deadline: '%s %s', passMark: %d".formatted(time, zone, passMark));
        late.ifPresent(policy -> keys.add("late: " + policy.settings()));
        maxIfNotPassed.ifPresent(limit -> keys.add("maxIfNotPassed: " + limit));
        if (essayWorth > 0) {
            keys.add("parts: {code: %d, essay: %d}".formatted(100 - essayWorth, essayWorth));
        }
        return keys.toString();
    }
}
