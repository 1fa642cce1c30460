package gossipkit.grading.gradebook.reading;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.gradebook.ledger.Entries;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.PersonColumns;
import gossipkit.grading.gradebook.platform.RowLearnerMatcher;
import gossipkit.grading.gradebook.platform.UnknownNamePolicy;
import gossipkit.grading.gradebook.table.CellNumbers;
import gossipkit.grading.gradebook.table.Column;
import gossipkit.grading.gradebook.table.InputRow;
import gossipkit.grading.gradebook.table.NormalizedWords;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.gradebook.table.TableLayout;
import gossipkit.grading.report.marking.Correction;
import gossipkit.grading.report.marking.Lateness;
import gossipkit.grading.report.marking.MarkingScheme;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;

/** Reads the instructor's tables ({@code --adjust}, {@code --late}) into the {@link Entries} of each learner. */
public final class Adjustments {

    private static final List<Column> LEARNER_COLUMNS = Stream.concat(
                    PersonColumns.ALL.stream(), Stream.of(PersonColumns.GROUP))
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

    private static final Column MARK = Column.number("mark", "Final mark");
    private static final Column UNTIL = Column.text("until", "Extension", "Extension until");

    private static final Column COMMIT = Column.text("commit");
    private static final Column SUBMISSION = Column.text("submission");

    /** The columns that name what counts. Tables from before they were known may have notes there. */
    public static final List<Column> CHOICES = List.of(COMMIT, SUBMISSION);

    /** The columns that {@link #addLateDays} reads. */
    public static final TableLayout LATE = TableLayout.of(LEARNER_COLUMNS, DAYS);

    private static final Pattern LIKE_A_NUMBER = Pattern.compile("[-+\u2212]?\\d.*");

    /** A line with more values in ignored columns gets one notice for all of them. */
    private static final int IGNORED_NOTICES_MAX = 5;

    private final SubmissionAuthors owners;
    private final Map<Learner, EntriesDraft> byLearner = new HashMap<>();

    /** @param owners is told which submissions the instructor has chosen */
    public Adjustments(SubmissionAuthors owners) {
        this.owners = owners;
    }

    /** The columns that {@link #add} reads. Throws a {@link UsageError} if a part has the name of another column. */
    public static TableLayout layout(CourseTerms course) {
        List<Column> columns = new ArrayList<>(List.of(MARK, DAYS, UNTIL));
        for (String part : manualParts(course)) {
            if (isAmong(part, columns)) {
                throw new UsageError(
                        "course.yaml: the part \"" + part + "\" has the name of another column of --adjust: rename it");
            }
            columns.add(Column.number(part));
        }
        // A part of that name keeps its column.
        CHOICES.stream()
                .filter(choice -> !isAmong(choice.name(), columns))
                .toList()
                .forEach(columns::add);
        String others = columns.stream().map(Column::name).collect(Collectors.joining(", "));
        return new TableLayout(
                LEARNER_COLUMNS,
                List.of(POINTS, REASON),
                columns,
                "the header must be name, reason, and any of points, " + others);
    }

    /**
     * Finds the named columns that the table uses for notes, and maps name to header. A column is no note if each line
     * that fills it would be incomplete without it.
     */
    public static Map<String, String> notesIn(Table table, List<String> names) {
        int points = table.indexOf(POINTS);
        int reason = table.indexOf(REASON);
        Predicate<InputRow> isComplete =
                row -> row.cell(points).isEmpty() == row.cell(reason).isEmpty();
        Map<String, String> notes = new LinkedHashMap<>();
        for (Column column : List.of(MARK, DAYS, UNTIL)) {
            int index = table.indexOf(column);
            List<InputRow> filled = table.rows().stream()
                    .filter(row -> !row.cell(index).isEmpty())
                    .toList();
            boolean hasPointsAndReason = points >= 0 && reason >= 0;
            if (names.contains(column.name())
                    && index >= 0
                    && hasPointsAndReason
                    && (filled.isEmpty() || filled.stream().anyMatch(isComplete))) {
                notes.put(column.name(), Harmless.name(table.header().get(index)));
            }
        }
        CHOICES.stream()
                .filter(column -> names.contains(column.name()) && table.indexOf(column) >= 0)
                .forEach(column ->
                        notes.put(column.name(), Harmless.name(table.header().get(table.indexOf(column)))));
        return notes;
    }

    private static boolean isAmong(String header, List<Column> others) {
        return Stream.of(LEARNER_COLUMNS, List.of(POINTS, REASON), others)
                .flatMap(List::stream)
                .anyMatch(column -> column.keys().contains(NormalizedWords.key(header)));
    }

    private static List<String> manualParts(CourseTerms course) {
        return course.parts().keySet().stream()
                .filter(part -> MarkingScheme.Work.ofPart(part).isEmpty())
                .toList();
    }

    /** Reads the {@code --late} table, in which a dash means on time. Throws a {@link UsageError} for a bad row. */
    public void addLateDays(Table table, UnknownNamePolicy unknown) {
        RowLearnerMatcher matcher = matcherFor(table);
        int column = table.indexOf(DAYS);
        Set<Learner> seen = new HashSet<>();
        for (InputRow row : rows(table, matcher, List.of(column), unknown)) {
            for (Learner learner : matcher.learnersIn(row)) {
                if (!seen.add(learner)) {
                    throw matcher.wrong(row, "has late days in an earlier line too: keep one of them");
                }
                if (!row.cell(column).isEmpty()) {
                    draftOf(learner).setListedDays(days(row, column));
                }
            }
        }
    }

    /**
     * Reads the {@code --adjust} table. Its late days replace those set before.
     *
     * @param notes the names of columns that hold the instructor's notes, and do not count
     * @param unknown decides about names that fit nobody, and receives warnings about ignored columns and lines
     * @throws UsageError if a row is wrong
     */
    public void add(Table table, CourseTerms course, List<String> notes, UnknownNamePolicy unknown) {
        RowLearnerMatcher matcher = matcherFor(table);
        TableLayout layout = layout(course);
        List<Integer> ignored = table.reportIgnored(unknown::warn).ignoredColumns();
        List<Column> columns = Stream.concat(Stream.of(POINTS), layout.alternatives().stream())
                .filter(column -> table.indexOf(column) >= 0 && !notes.contains(column.name()))
                .toList();
        Set<Map.Entry<Learner, Column>> seen = new HashSet<>();
        List<Integer> valueColumns = columns.stream().map(table::indexOf).toList();
        for (InputRow row : rows(table, matcher, valueColumns, unknown)) {
            List<Learner> learners = matcher.learnersIn(row);
            learners.forEach(learner -> noteIgnored(draftOf(learner), row, ignored, layout.advice()));
            String reason = Harmless.line(row.cell(table.indexOf(REASON)), Harmless.CHARS_MAX);
            List<Column> filled = columns.stream()
                    .filter(column -> !row.cell(table.indexOf(column)).isEmpty())
                    .toList();
            if (filled.isEmpty() && !reason.isEmpty()) {
                throw row.wrong(table.indexOf(columns.get(0)), "leaves this line with only a reason: fill it in");
            }
            for (Column column : filled) {
                for (Learner learner : learners) {
                    if (!column.equals(POINTS) && !seen.add(Map.entry(learner, column))) {
                        throw matcher.wrong(
                                row, "has \"" + column.name() + "\" in an earlier line too: keep one of them");
                    }
                    set(draftOf(learner), column, new Cell(row, table.indexOf(column), reason), course);
                }
            }
        }
        owners.roster()
                .learners()
                .forEach(learner -> of(learner).submission().ifPresent(name -> owners.choose(learner, name)));
    }

    /** Text in an ignored column is the instructor's note, but a number or date was probably meant to count. */
    private static void noteIgnored(EntriesDraft draft, InputRow row, List<Integer> ignored, String advice) {
        List<Integer> numbers = ignored.stream()
                .filter(column -> LIKE_A_NUMBER.matcher(row.cell(column)).matches())
                .toList();
        if (numbers.size() > IGNORED_NOTICES_MAX) {
            draft.addUnused(
                    "the values in " + numbers.size() + " columns of --adjust, such as " + row.labelOf(numbers.get(0))
                            + ", do not count",
                    advice);
        } else {
            numbers.forEach(column -> draft.addUnused(
                    "the value in the column " + row.labelOf(column) + " of --adjust does not count", advice));
        }
    }

    /** Notes that this run compares no hand-in time with a due time. */
    void noteUnusedExtensions() {
        byLearner.values().stream()
                .filter(draft -> draft.entries().extension().isPresent())
                .forEach(draft -> draft.addUnused(
                        "\"until\" does not count, because this run does not check hand-in times",
                        "if the work came after the extension, enter \"days\" in its place"));
    }

    /** Notes that this run does not add up the course's parts. */
    public void noteUnusedParts() {
        for (EntriesDraft draft : byLearner.values()) {
            new TreeSet<>(draft.entries().parts().keySet())
                    .forEach(part -> draft.addUnused(
                            "\"" + part + "\" does not count, because --tests ignores the parts",
                            "for the sum of the parts, grade without --tests into another folder"));
        }
    }

    /** A row without a value is not skipped for its unknown name: it may be a title or wrongly split. */
    private static boolean mayBeSkipped(Table table, InputRow row, List<Integer> valueColumns) {
        boolean hasValue = valueColumns.stream().map(row::cell).anyMatch(cell -> cell.matches("-|.*\\d.*"));
        boolean isBlank =
                row.cells().size() > 1 && valueColumns.stream().map(row::cell).allMatch(String::isEmpty);
        boolean hasChoice = CHOICES.stream()
                .anyMatch(column -> !row.cell(table.indexOf(column)).isEmpty());
        return hasValue || hasChoice || isBlank;
    }

    private record Cell(InputRow row, int index, String reason) {

        UsageError wrong(String cause) {
            return row.wrong(index, cause);
        }

        Correction pointsUpTo(int most) {
            BigDecimal points = row.number(index);
            if (points.signum() < 0 || points.compareTo(BigDecimal.valueOf(most)) > 0) {
                throw wrong("must be from 0 to " + most);
            }
            return new Correction(Points.of(points), reason);
        }
    }

    private void set(EntriesDraft draft, Column column, Cell cell, CourseTerms course) {
        if (column.equals(POINTS)) {
            draft.addCorrection(new Correction(Points.of(cell.row.number(cell.index)), cell.reason));
        } else if (column.equals(MARK)) {
            draft.setMark(cell.pointsUpTo(100));
        } else if (column.equals(DAYS)) {
            draft.setDays(days(cell.row, cell.index), cell.reason);
        } else if (column.equals(UNTIL)) {
            setExtension(draft, cell, course);
        } else if (column.equals(COMMIT)) {
            draft.setCommit(cell.row.cell(cell.index));
        } else if (column.equals(SUBMISSION)) {
            draft.setSubmission(submissionIn(cell));
        } else {
            draft.setPart(column.name(), cell.pointsUpTo(course.parts().get(column.name())));
        }
        if (cell.reason.isEmpty() && List.of(POINTS, MARK).contains(column)) {
            throw cell.wrong("needs a reason, in the column \"reason\": the learner will read it");
        }
        Lateness typed = draft.entries().terms().lateness();
        if (typed.extension().isPresent() && typed.isLate()) {
            throw cell.wrong("gives this learner both late days and an extension: keep one of them");
        }
    }

    /** A path stands for its last part, as a shell or a file manager completes it. */
    private String submissionIn(Cell cell) {
        String text = cell.row.cell(cell.index);
        return Stream.of(text, FilenameUtils.getName(text.replaceFirst("[/\\\\]$", "")))
                .filter(name -> owners.matchOf(name).isPresent())
                .findFirst()
                .orElseThrow(() -> cell.wrong("is no submission of this batch: write its name as grades.csv has it"));
    }

    private static void setExtension(EntriesDraft draft, Cell cell, CourseTerms course) {
        Deadline until = SpreadsheetDate.parse(cell.row.cell(cell.index), cell::wrong);
        if (!until.zone().isEmpty()
                && !until.zone().equals(course.due().map(Deadline::zone).orElse(""))) {
            throw cell.wrong("has another time zone than the deadline: write the course's local time, without a zone");
        }
        if (course.due()
                .filter(due -> until.lastMinute().isBefore(due.lastMinute()))
                .isPresent()) {
            throw cell.wrong("is before the deadline, " + course.deadline().orElseThrow());
        }
        if (course.due().map(Deadline::lastMinute).equals(Optional.of(until.lastMinute()))) {
            draft.addUnused("\"until\" is the deadline itself", "for an extension, enter a later time");
        }
        draft.setExtension(until, cell.reason);
    }

    private static BigDecimal days(InputRow row, int column) {
        BigDecimal days = row.cell(column).equals("-") ? BigDecimal.ZERO : row.number(column);
        if (days.signum() < 0) {
            throw row.wrong(column, "is negative: write how many days late the submission was");
        }
        return days;
    }

    /** The data rows of this cohort, including those above the header. Warns of title lines that name a learner. */
    private static List<InputRow> rows(
            Table table, RowLearnerMatcher matcher, List<Integer> valueColumns, UnknownNamePolicy unknown) {
        Predicate<String> isValue = cell -> CellNumbers.parse(cell).isPresent() || cell.matches("\\d{4}-.*");
        Predicate<InputRow> hasValue =
                row -> valueColumns.stream().map(row::cell).anyMatch(isValue);
        table.titles().stream().filter(hasValue.negate()).forEach(title -> matcher.checkTitle(title, unknown));
        List<InputRow> rows = table.rows(hasValue.and(matcher::mentionsSomebody));
        return matcher.withoutUnknown(rows, row -> mayBeSkipped(table, row, valueColumns), unknown);
    }

    private RowLearnerMatcher matcherFor(Table table) {
        return new RowLearnerMatcher(owners.roster(), table, owners::matchOf);
    }

    private EntriesDraft draftOf(Learner learner) {
        return byLearner.computeIfAbsent(learner, _ -> new EntriesDraft());
    }

    Entries of(Learner learner) {
        return byLearner.containsKey(learner) ? byLearner.get(learner).entries() : Entries.NONE;
    }
}
