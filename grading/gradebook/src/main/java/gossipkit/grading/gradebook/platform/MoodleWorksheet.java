package gossipkit.grading.gradebook.platform;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.gradebook.table.CellNumbers;
import gossipkit.grading.gradebook.table.Column;
import gossipkit.grading.gradebook.table.InputRow;
import gossipkit.grading.gradebook.table.NormalizedWords;
import gossipkit.grading.gradebook.table.Table;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Moodle's grading worksheet of one assignment, used as the roster. Most of its columns may be missing. */
public record MoodleWorksheet(Table table) implements RosterFormat {

    /** The column's id in the export record. One is enough, since learners' numbers differ between assignments. */
    private static final String RECORD_ID = "Moodle";

    /** Matches Moodle's word, normalised, for a learner whose name it hides. */
    private static final String PARTICIPANT = "(participante?|teilnehmer(in)?)";

    private static final Pattern PARTICIPANT_ID = Pattern.compile(PARTICIPANT + "\\d+");

    /** Moodle 5.3 skips an imported 0 (MDL-86007). It takes this number, which is 0 in its five decimals. */
    private static final BigDecimal IMPORTABLE_ZERO = new BigDecimal("0.000001");

    private static final Column GRADE = Column.text("Grade", "Bewertung", "Note", "Calificación");
    private static final Column IDENTIFIER = Column.text("Identifier");
    private static final Column MAXIMUM =
            Column.text("Maximum grade", "Bestwertung", "Maximale Bewertung", "Note maximale", "Calificación máxima");
    private static final Column SCALE = Column.text("Scale", "Skala", "Bewertungsskala", "Barème", "Escala");
    private static final Column SUBMITTED_AT = Column.text(
            "Last modified (submission)",
            "Zuletzt geändert (Abgabe)",
            "Dernière modification (travail remis)",
            "Última modificación (entrega)");
    private static final Column DUE = Column.text(
            "Due date",
            "Fälligkeitsdatum",
            "Abgabetermin",
            "Abgabeende",
            "Date de remise",
            "À remettre jusqu'au",
            "Fecha de entrega");

    /** The due date in newer French language packs. In older ones, which have {@link #DUE}, it is the cut-off date. */
    private static final Column DUE_OR_CUT_OFF = Column.text("Date limite");

    private static final Column CUT_OFF = Column.text(
            "Cut-off date", "Letzte Abgabemöglichkeit", "Letzter Abgabetermin", "Date butoir", "Fecha límite");
    private static final Pattern LIKE_A_DATE = Pattern.compile("\\d:\\d\\d|\\d[./-]\\d\\d?[./-]\\d|\\h20\\d\\d\\b");

    private static final Column STATUS = Column.text("Status", "Statut", "Estado", "Estatus");
    private static final Column CHANGEABLE = Column.text(
            "Grade can be changed",
            "Bewertung kann geändert werden",
            "La note peut être modifiée",
            "La calificación puede ser cambiada",
            "La calificación puede cambiarse");
    private static final Column GRADED_AT = Column.text(
            "Last modified (grade)",
            "Zuletzt geändert (Bewertung)",
            "Dernière modification (note)",
            "Última modificación (calificación)");
    private static final Column WORKFLOW = Column.text("Marking workflow state");
    private static final Set<String> NO = Set.of("no", "nein", "non");

    static Optional<RosterFormat> recognise(Table table) {
        MoodleWorksheet sheet = new MoodleWorksheet(table);
        return sheet.has(GRADE) && (sheet.has(IDENTIFIER) || sheet.hasParticipants())
                ? Optional.of(sheet)
                : Optional.empty();
    }

    private boolean hasParticipants() {
        return table.rows().stream().anyMatch(participantRows());
    }

    private Predicate<InputRow> participantRows() {
        int id = new PersonColumns(table).platformIdColumn();
        return row -> PARTICIPANT_ID.matcher(NormalizedWords.key(row.cell(id))).matches();
    }

    /** Moodle identifies a learner as "Participant 7". Where a site has changed that word, the number must do. */
    @Override
    public Predicate<InputRow> learnerRows() {
        if (hasParticipants()) {
            return participantRows();
        }
        PersonColumns columns = new PersonColumns(table);
        return row ->
                !columns.platformNumber(row).isEmpty() && !SummaryRow.isLabel(row.cell(columns.platformIdColumn()));
    }

    /** Whether the name is Moodle's placeholder for an anonymous learner. */
    public static boolean isHiddenName(String name) {
        return NormalizedWords.key(name).matches(PARTICIPANT);
    }

    @Override
    public boolean hasPlatformIds() {
        return true;
    }

    @Override
    public boolean isOfOneAssignment() {
        return true;
    }

    @Override
    public MarkColumn column(String assignment) {
        int grade = table.indexOf(GRADE);
        int maxIndex = table.indexOf(MAXIMUM);
        List<InputRow> learners = table.rows().stream().filter(learnerRows()).toList();
        if (maxIndex < 0 && table.indexOf(SCALE) >= 0) {
            PassScale scale = PassScale.of(learners.getFirst(), table.indexOf(SCALE));
            return new MarkColumn(grade, table.header().get(grade), RECORD_ID, Optional.empty(), 0, Optional.of(scale));
        }
        if (maxIndex < 0) {
            throw new UsageError(table.source() + " has no column Maximum grade or Scale: grade this assignment in"
                    + " points, or with a scale of two items");
        }
        List<InputRow> rows =
                learners.stream().filter(row -> !row.cell(maxIndex).isEmpty()).toList();
        InputRow first = rows.isEmpty() ? learners.getFirst() : rows.getFirst();
        BigDecimal maximum = MarkColumn.maximumIn(first, maxIndex);
        for (InputRow row : rows) {
            if (row.number(maxIndex).compareTo(maximum) != 0) {
                throw row.wrong(
                        maxIndex, "differs from " + first.cell(maxIndex) + " above: download the worksheet again");
            }
        }
        return new MarkColumn(
                grade,
                table.header().get(grade),
                RECORD_ID,
                Optional.of(maximum),
                first.number(maxIndex).scale(),
                Optional.empty());
    }

    @Override
    public List<Integer> writtenColumns(MarkColumn marks) {
        return IntStream.range(0, table.header().size())
                .filter(index -> !table.header().get(index).isEmpty())
                .boxed()
                .toList();
    }

    @Override
    public String cellFor(String mark, MarkColumn column) {
        return column.scale().isEmpty() && isNumber(mark, BigDecimal.ZERO) ? IMPORTABLE_ZERO.toPlainString() : mark;
    }

    /** The kit's own upload may serve as the roster. */
    @Override
    public String markIn(String cell) {
        return isNumber(cell, IMPORTABLE_ZERO) ? "0" : cell;
    }

    private static boolean isNumber(String cell, BigDecimal number) {
        return CellNumbers.parse(cell)
                .filter(value -> value.compareTo(number) == 0)
                .isPresent();
    }

    @Override
    public String comment(String cell) {
        return CommentHtml.ofCell(cell);
    }

    /** Moodle imports comments as HTML, where a character reference looks like its character and begins no formula. */
    @Override
    public String escape(String text, boolean isComment) {
        String cell = CommentHtml.withoutBackslashes(text);
        return isComment && CsvLine.isFormula(cell) ? "&#" + (int) cell.charAt(0) + ";" + cell.substring(1) : cell;
    }

    @Override
    public Optional<String> whyLocked(Learner learner) {
        return NO.contains(NormalizedWords.key(cell(learner, CHANGEABLE)))
                ? Optional.of(
                        "the worksheet says that this grade cannot be changed: unlock it, or remove its override, in Moodle's gradebook")
                : Optional.empty();
    }

    @Override
    public Optional<LocalDateTime> handInTimeOf(Learner learner) {
        return PlatformDate.in(cell(learner, SUBMITTED_AT));
    }

    @Override
    public void requireReadableTime(Learner learner) {
        if (isUnreadable(cell(learner, SUBMITTED_AT))) {
            throw rowOf(learner)
                    .wrong(table.indexOf(SUBMITTED_AT), "is no time as Moodle writes it: download the worksheet again");
        }
    }

    /** A date in the status is an extension. The column Due date exists if somebody has an override. */
    @Override
    public Optional<LocalDateTime> dueDateOf(Learner learner) {
        return Stream.of(STATUS, dueColumn())
                .flatMap(column -> PlatformDate.in(cell(learner, column)).stream())
                .max(Comparator.naturalOrder());
    }

    /** The header of a cell that may hide a later due date. */
    @Override
    public Optional<String> unreadDueDateOf(Learner learner, LocalDateTime due) {
        if (isUnreadable(cell(learner, dueColumn()))) {
            return Optional.of(table.header().get(table.indexOf(dueColumn())));
        }
        List<Integer> others = Stream.of(CUT_OFF, SUBMITTED_AT, GRADED_AT, PersonColumns.GROUP)
                .map(table::indexOf)
                .toList();
        InputRow row = rowOf(learner);
        // Sites rename headers, so unknown columns count too. Those after the grade do not: they hold free text.
        return IntStream.range(Math.max(0, table.indexOf(STATUS)), table.indexOf(GRADE))
                .filter(index -> index == table.indexOf(STATUS) || !has(DUE) && !others.contains(index))
                .filter(index -> LIKE_A_DATE.matcher(row.cell(index)).find())
                .filter(index ->
                        PlatformDate.in(row.cell(index)).map(due::isBefore).orElse(true))
                .mapToObj(table.header()::get)
                .findFirst();
    }

    private Column dueColumn() {
        return has(DUE) ? DUE : DUE_OR_CUT_OFF;
    }

    private static boolean isUnreadable(String time) {
        return PlatformDate.in(time).isEmpty() && !NormalizedWords.key(time).isEmpty();
    }

    /** Whether marks must be released. Only the workflow column can stand between the maximum and CHANGEABLE. */
    public boolean hasWorkflow() {
        int maximum = Math.max(table.indexOf(MAXIMUM), table.indexOf(SCALE));
        return has(WORKFLOW) || table.indexOf(CHANGEABLE) == maximum + 2;
    }

    public boolean isInDefaultGroup(Learner learner) {
        return has(PersonColumns.GROUP) && Teams.isNoTeam(cell(learner, PersonColumns.GROUP));
    }

    @Override
    public boolean hasStatus() {
        return has(STATUS);
    }

    @Override
    public SubmissionStatus statusOf(Learner learner) {
        return SubmissionStatus.of(cell(learner, STATUS));
    }

    /** Whether somebody has entered a mark or a comment for this learner before. */
    public boolean wasGraded(Learner learner) {
        return !NormalizedWords.key(cell(learner, GRADED_AT) + cell(learner, GRADE))
                .isEmpty();
    }

    private String cell(Learner learner, Column column) {
        return rowOf(learner).cell(table.indexOf(column));
    }
}
