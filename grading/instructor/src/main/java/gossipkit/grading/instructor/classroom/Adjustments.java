package gossipkit.grading.instructor.classroom;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.result.Feedback.Adjustment;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.instructor.classroom.table.Column;
import gossipkit.grading.instructor.classroom.table.Layout;
import gossipkit.grading.instructor.classroom.table.Numbers;
import gossipkit.grading.instructor.classroom.table.Row;
import gossipkit.grading.instructor.classroom.table.Table;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The points that an instructor adds or takes off, for late days and for other reasons. */
public final class Adjustments {

    private static final List<Column> WHO = Stream.concat(PersonColumns.ALL.stream(), Stream.of(PersonColumns.GROUP))
            .toList();
    private static final Column DAYS = Column.number(
            "days",
            "Days late",
            "Late days",
            "Number of days",
            "Number of days late",
            "Days overdue",
            "Delay (days)",
            "Delay in days",
            "Lateness (days)",
            "Tage",
            "Tage zu spät",
            "Jours",
            "Jours de retard",
            "Días",
            "Días de retraso");

    /** Not "Penalty": nobody can tell whether 5 under that header adds points or takes them off. */
    private static final Column POINTS =
            Column.number("points", "Adjustment", "Point adjustment", "Change", "Pts", "Punkte", "Puntos");

    private static final Column REASON = Column.sentence(
            "reason",
            "Reasons",
            "Explanation",
            "Why",
            "Comment",
            "Comments",
            "Remark",
            "Note",
            "Notes",
            "Grund",
            "Begründung",
            "Motif",
            "Raison",
            "Motivo",
            "Razón");

    /** What {@link #addLateDays} reads. */
    public static final Layout LATE = Layout.of(WHO, DAYS);

    /** What {@link #addPoints} reads. */
    public static final Layout CHANGES = Layout.of(WHO, POINTS, REASON);

    private final Function<Table, NamedRows> names;
    private final Map<Learner, List<Adjustment>> byLearner = new HashMap<>();
    private final Set<Learner> withLateDays = new HashSet<>();
    private final Set<Learner> givenPoints = new HashSet<>();

    Adjustments(Function<Table, NamedRows> names) {
        this.names = names;
    }

    /**
     * Takes points off for late days. An empty cell or a dash means on time.
     *
     * @throws UsageError if a row is wrong
     */
    public void addLateDays(Table table, BigDecimal pointsPerDay) {
        NamedRows named = names.apply(table);
        int column = table.indexOf(DAYS);
        Set<Learner> seen = new HashSet<>();
        for (Row row : rows(table, named, column)) {
            BigDecimal days = row.cell(column).matches("-?") ? BigDecimal.ZERO : row.number(column);
            if (days.signum() < 0) {
                throw row.wrong(column, "is negative: write how many days late the submission was");
            }
            for (Learner learner : named.learnersIn(row)) {
                if (!seen.add(learner)) {
                    throw named.wrong(row, "has late days in an earlier line too: keep one of them");
                }
                if (!row.cell(column).isEmpty()) {
                    addLateDays(learner, days, pointsPerDay);
                }
            }
        }
    }

    void addLateDays(Learner learner, BigDecimal days, BigDecimal pointsPerDay) {
        withLateDays.add(learner);
        if (days.signum() > 0) {
            add(learner, days.multiply(pointsPerDay).negate(), lateness(days));
        }
    }

    /** Whether the instructor has said how many days count for the learner, even if these are 0. */
    boolean hasLateDays(Learner learner) {
        return withLateDays.contains(learner);
    }

    private static String lateness(BigDecimal days) {
        BigDecimal rounded = days.setScale(2, RoundingMode.HALF_UP);
        String shown = (rounded.signum() == 0 ? days.round(new MathContext(1)) : rounded)
                .stripTrailingZeros()
                .toPlainString();
        return shown + (shown.equals("1") ? " day late" : " days late");
    }

    /**
     * Adds points, or takes them off. A row with neither points nor a reason changes nothing.
     *
     * @throws UsageError if a row is wrong
     */
    public void addPoints(Table table) {
        NamedRows named = names.apply(table);
        int points = table.indexOf(POINTS);
        int reason = table.indexOf(REASON);
        for (Row row : rows(table, named, points)) {
            // Also for a row that changes nothing: a whole line in one cell looks the same.
            List<Learner> learners = named.learnersIn(row);
            if (row.cell(points).isEmpty() && row.cell(reason).isEmpty()) {
                continue;
            }
            BigDecimal change = row.number(points);
            if (row.cell(reason).isEmpty()) {
                throw row.wrong(reason, "needs a reason: the learner will read it");
            }
            for (Learner learner : learners) {
                add(learner, change, Harmless.line(row.cell(reason), Harmless.CHARS_MAX));
                givenPoints.add(learner);
            }
        }
    }

    private static List<Row> rows(Table table, NamedRows named, int number) {
        return table.rows(row -> Numbers.parse(row.cell(number)).isPresent() && named.mentionsSomebody(row));
    }

    private void add(Learner learner, BigDecimal points, String reason) {
        int tenths = points.movePointRight(1).setScale(0, RoundingMode.HALF_UP).intValueExact();
        byLearner.computeIfAbsent(learner, first -> new ArrayList<>()).add(new Adjustment(new Points(tenths), reason));
    }

    List<Adjustment> of(Learner learner) {
        return byLearner.getOrDefault(learner, List.of());
    }

    /** Whether the learner has more than late days. */
    boolean givesPointsTo(Learner learner) {
        return givenPoints.contains(learner);
    }
}
