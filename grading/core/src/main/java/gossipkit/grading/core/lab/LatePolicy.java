package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.Durations;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * The penalty for a late submission, from the key {@code late} of {@code course.yaml}.
 *
 * @param grace a delay up to this costs nothing; a longer one counts from the deadline
 * @param percent whether {@code perDay} is a percentage of the earned mark, and not points
 * @param maxDays a later submission gets no mark
 */
public record LatePolicy(Duration grace, BigDecimal perDay, boolean percent, Optional<Integer> maxDays) {

    /** Applies if the course has no policy, but an instructor enters late days by hand. */
    public static final LatePolicy DEFAULT = new LatePolicy(Duration.ZERO, BigDecimal.TEN, false, Optional.empty());

    private static final String GRACE = "grace";
    private static final String PER_DAY = "perDay";
    private static final String MAX_DAYS = "maxDays";
    private static final int DAYS_MAX = 365;
    private static final Pattern COST = Pattern.compile("(100|\\d\\d?(?:\\.\\d{1,4})?)\\h*(%?)");

    static LatePolicy read(CardNode late) {
        late.entriesAmong(List.of(GRACE, PER_DAY, MAX_DAYS), "key");
        Matcher cost = COST.matcher(late.get(PER_DAY).text().strip());
        if (!cost.matches()) {
            throw late.get(PER_DAY).wrong("must be points such as 10, or a percentage such as 10%, from 0 to 100");
        }
        return new LatePolicy(
                late.find(GRACE).map(LatePolicy::grace).orElse(Duration.ZERO),
                new BigDecimal(cost.group(1)),
                !cost.group(2).isEmpty(),
                late.find(MAX_DAYS).map(days -> days.number(0, DAYS_MAX)));
    }

    /** Only whole minutes, because the kit stores and shows the grace in minutes. */
    private static Duration grace(CardNode node) {
        String advice = "must be minutes, hours or days, such as 15m, 2h or 1d";
        Duration grace;
        try {
            grace = Durations.parse(node.text().strip());
        } catch (IllegalArgumentException e) {
            throw node.wrong(advice);
        }
        if (!grace.equals(grace.truncatedTo(ChronoUnit.MINUTES))) {
            throw node.wrong(advice + ", and come to whole minutes");
        }
        return grace;
    }

    void write(ObjectNode late) {
        late.put(GRACE, grace.toMinutes() + "m").put(PER_DAY, perDay + (percent ? "%" : ""));
        maxDays.ifPresent(days -> late.put(MAX_DAYS, days));
    }

    public LatePolicy withPointsPerDay(BigDecimal points) {
        return new LatePolicy(grace, points, false, maxDays);
    }

    /** The late days for a delay. A day that has begun counts as a whole one. */
    public long daysOf(Duration delay) {
        return delay.compareTo(grace) <= 0 ? 0 : delay.minusNanos(1).toDays() + 1;
    }

    /** The late days of a hand-in. The whole last minute is on time. */
    public long daysBetween(LocalDateTime lastMinute, LocalDateTime handIn) {
        return daysOf(Duration.between(lastMinute, handIn.truncatedTo(ChronoUnit.MINUTES)));
    }

    /** The first minute in which a hand-in has more late days than these. */
    public LocalDateTime endOfDay(LocalDateTime lastMinute, long lateDays) {
        Duration delay = Duration.ofDays(lateDays);
        return lastMinute.plus(delay.compareTo(grace) > 0 ? delay : grace).plusMinutes(1);
    }

    /** The last late day on which work can earn a point; {@link Long#MAX_VALUE} if it always can. */
    public long lastAcceptedDay() {
        return Math.min(maxDays.map(Integer::longValue).orElse(Long.MAX_VALUE), lastDayWithPoints());
    }

    /** Whether so many late days leave nothing of full marks. */
    public boolean costsEverything(long days) {
        return days > lastDayWithPoints();
    }

    /** The last late day that leaves something of full marks; {@link Long#MAX_VALUE} if each does. */
    private long lastDayWithPoints() {
        return perDay.signum() == 0
                ? Long.MAX_VALUE
                : BigDecimal.valueOf(100)
                                .divide(perDay, 0, RoundingMode.CEILING)
                                .longValue()
                        - 1;
    }

    /** Whether a mark depends on the number of late days. */
    public boolean countsDays() {
        return perDay.signum() > 0 || maxDays.isPresent();
    }

    @Override
    public String toString() {
        return "each day costs " + perDay + (percent ? "% of the earned mark" : " points")
                + (grace.isZero() ? "" : ", with " + grace.toMinutes() + " min of grace")
                + maxDays.map(days -> "; no mark after day " + days).orElse("");
    }
}
