package gossipkit.grading.gradebook.platform;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.gradebook.table.InputRow;
import gossipkit.grading.gradebook.table.NormalizedWords;
import gossipkit.grading.gradebook.table.Table;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the learners whom each row of an instructor's table names. The name and the ids in a row must agree. */
public final class RowLearnerMatcher {

    private static final int EXAMPLES_MAX = 5;

    private final Roster roster;
    private final Table table;
    private final PersonColumns columns;
    private final int groupColumn;
    private final Function<String, Optional<NameMatch>> submissions;

    /** @param submissions gives the authors if a text is the name of a submission */
    public RowLearnerMatcher(Roster roster, Table table, Function<String, Optional<NameMatch>> submissions) {
        this(roster, table, new PersonColumns(table), submissions);
    }

    RowLearnerMatcher(
            Roster roster, Table table, PersonColumns columns, Function<String, Optional<NameMatch>> submissions) {
        this.roster = roster;
        this.table = table;
        this.columns = columns;
        this.groupColumn = table.indexOf(PersonColumns.GROUP);
        this.submissions = submissions;
    }

    /** Whether the row matches anybody on the roster, which a title line does not. */
    public boolean mentionsSomebody(InputRow row) {
        return !match(row).learners().isEmpty();
    }

    /** Warns if a line that is skipped as a title looks like a learner's. */
    public void checkTitle(InputRow title, UnknownNamePolicy unknown) {
        if (title.cells().stream().filter(cell -> !cell.isEmpty()).count() > 1 && mentionsSomebody(title)) {
            unknown.warn(title.place() + " is ignored, because it stands above the header: move it below");
        }
    }

    /**
     * The rows without those of learners who have left, or who are in another section. These get one warning.
     *
     * @param mayBeSkipped false for a row that has to name a learner of the roster
     * @throws UsageError if a name is probably misspelt
     */
    public List<InputRow> withoutUnknown(
            List<InputRow> rows, Predicate<InputRow> mayBeSkipped, UnknownNamePolicy unknown) {
        Map<InputRow, NameMatch> matches = new IdentityHashMap<>();
        rows.forEach(row -> matches.put(row, match(row)));
        Set<Learner> withOwnRow = matches.values().stream()
                .filter(NameMatch::isSure)
                .flatMap(match -> match.learners().stream())
                .collect(Collectors.toSet());
        boolean listsOthers =
                matches.values().stream().anyMatch(match -> match.learners().isEmpty());
        List<InputRow> known = new ArrayList<>();
        List<InputRow> skipped = new ArrayList<>();
        for (InputRow row : rows) {
            List<Learner> learners = matches.get(row).learners();
            boolean isNamesake = listsOthers && withOwnRow.containsAll(learners) && isOtherThan(learners, row);
            if ((learners.isEmpty() || isNamesake) && nameIn(row).isPresent() && mayBeSkipped.test(row)) {
                skipped.add(row);
            } else {
                nameIn(row).ifPresent(unknown::addFitted);
                known.add(row);
            }
        }
        if (!skipped.isEmpty()) {
            requireNoTypo(skipped, unknown);
            unknown.warn(warningOf(skipped));
        }
        return known;
    }

    /** Whether the row's id shows that it means none of these learners, however alike the names are. */
    private boolean isOtherThan(List<Learner> learners, InputRow row) {
        return !learners.isEmpty()
                && !columns.name(row).isEmpty()
                && filledIds(row).stream().allMatch(column -> byId(row, column).isEmpty())
                && learners.stream().allMatch(learner -> hasOtherId(learner, row));
    }

    /** With several unknown names, the table covers more than this roster, and a similar number is another learner's. */
    private void requireNoTypo(List<InputRow> skipped, UnknownNamePolicy unknown) {
        TypoFinder typos = new TypoFinder(roster);
        boolean isOnlyName = namesIn(skipped).size() == 1;
        for (InputRow row : skipped) {
            String name = nameIn(row).orElseThrow();
            requireSureLetters(row, name);
            Optional<String> meant = Optional.of(name)
                    .filter(any -> !unknown.hasFitted(name))
                    .flatMap(isOnlyName ? typos::ofAnyCharacter : typos::ofLetters)
                    .filter(similar -> !isOtherThan(roster.withExactly(similar), row));
            if (meant.isPresent()) {
                throw wrong(
                        row,
                        "is nobody in this cohort; did you mean " + Harmless.name(meant.get())
                                + "? Correct the line, or remove it");
            }
        }
    }

    private String warningOf(List<InputRow> skipped) {
        if (skipped.size() == 1) {
            String cause = "is nobody in this cohort, so the line is ignored. Unless this learner has left, write ";
            return wrong(skipped.get(0), cause + validNamesAdvice()).getMessage();
        }
        List<String> names = namesIn(skipped);
        return table.source() + ": " + skipped.size() + " lines are ignored, because they name nobody in this cohort: "
                + names.stream().limit(EXAMPLES_MAX).map(Harmless::name).collect(Collectors.joining("; "))
                + (names.size() > EXAMPLES_MAX ? " and " + (names.size() - EXAMPLES_MAX) + " more" : "")
                + ". Unless these learners have left or are in another section, write " + validNamesAdvice();
    }

    private List<String> namesIn(List<InputRow> rows) {
        return rows.stream().flatMap(row -> nameIn(row).stream()).distinct().toList();
    }

    Optional<String> nameIn(InputRow row) {
        return nameIn(row, columns, groupColumn);
    }

    /** A wrong guess of a code page makes a name unknown, and ignoring its line would give a wrong mark. */
    private void requireSureLetters(InputRow row, String name) {
        Optional<Table> guessed = Stream.concat(Stream.of(table), roster.format().map(RosterFormat::table).stream())
                .filter(Table::isEncodingGuessed)
                .findFirst();
        if (guessed.isPresent() && !StandardCharsets.US_ASCII.newEncoder().canEncode(name)) {
            throw wrong(
                    row,
                    "is nobody in this cohort, perhaps because " + guessed.get().source()
                            + " is not UTF-8: save it as \"CSV UTF-8\", or write the learner's id");
        }
    }

    /** What the row calls its learner or team: the name, or else an id, or else the group. */
    static Optional<String> nameIn(InputRow row, PersonColumns columns, int groupColumn) {
        return Stream.of(
                        Stream.of(columns.name(row)),
                        columns.idColumns().stream().map(row::cell),
                        Stream.of(row.cell(groupColumn)))
                .flatMap(Function.identity())
                .filter(cell -> !cell.isEmpty())
                .findFirst()
                .map(PersonColumns::shortened);
    }

    /** @throws UsageError unless the row means exactly one learner */
    Learner learnerIn(InputRow row) {
        List<Learner> found = learnersIn(row);
        if (found.size() > 1) {
            throw wrong(row, "is a team: write the name, id or e-mail address of one learner");
        }
        return found.get(0);
    }

    /** @throws UsageError unless the row means exactly one learner, or one team */
    public List<Learner> learnersIn(InputRow row) {
        NameMatch match = match(row);
        if (match.learners().isEmpty()) {
            throw wrong(row, "is nobody in this cohort: write " + validNamesAdvice());
        }
        if (!match.isSure()) {
            throw wrong(row, match.doubt().orElseThrow() + ": write one id or e-mail address");
        }
        return match.learners();
    }

    private String validNamesAdvice() {
        return roster.format().isPresent()
                ? "a name, id or e-mail address of the roster"
                : "the name of a submission, or add --roster";
    }

    /** An error about the cell that names the learner. */
    public UsageError wrong(InputRow row, String cause) {
        List<Integer> ids = filledIds(row);
        int name = columns.nameColumn(row);
        if (!row.cell(name).isEmpty()) {
            return row.wrong(name, cause);
        }
        if (!ids.isEmpty()) {
            return row.wrong(ids.get(0), cause);
        }
        return row.wrong(
                groupColumn >= 0
                        ? groupColumn
                        : name >= 0 ? name : columns.idColumns().get(0),
                cause);
    }

    /** The learners on whom the row's name and all its known ids agree. A row with neither names a team. */
    private NameMatch match(InputRow row) {
        String name = columns.name(row);
        List<Integer> ids = filledIds(row);
        if (name.isEmpty() && ids.isEmpty()) {
            return NameMatch.of(List.of()).orTeam(roster.teams().named(PersonColumns.shortened(row.cell(groupColumn))));
        }
        NameMatch named = name.isEmpty() ? NameMatch.of(List.of()) : byName(name);
        List<List<Learner>> ownersOfIds = ids.stream()
                .map(column -> byId(row, column))
                .filter(found -> !found.isEmpty())
                .toList();
        if (ownersOfIds.isEmpty()) {
            return named.isSure() && hasOtherId(named.learners().get(0), row)
                    ? NameMatch.unclear(named.learners(), "has another id on the roster")
                    : named;
        }
        List<Learner> agreeing = ownersOfIds.stream().reduce(NameMatch::common).orElseThrow().stream()
                .filter(learner -> name.isEmpty() || agrees(learner, name, named))
                .toList();
        return agreeing.isEmpty()
                ? NameMatch.unclear(
                        ownersOfIds.get(0),
                        "does not agree with the other cells: one of them means "
                                + roster.labelOf(ownersOfIds.get(0).get(0)))
                : NameMatch.of(agreeing);
    }

    private List<Integer> filledIds(InputRow row) {
        return columns.idColumns().stream()
                .filter(column -> !row.cell(column).isEmpty())
                .toList();
    }

    private NameMatch byName(String name) {
        List<Learner> exact = roster.withExactly(name);
        if (!exact.isEmpty()) {
            return NameMatch.of(exact).orTeam(roster.teams().named(name));
        }
        return submissions
                .apply(name)
                .filter(NameMatch::isSure)
                .orElseGet(() -> new TypedNameMatcher(roster).findConfirmed(name));
    }

    private List<Learner> byId(InputRow row, int column) {
        String id = PersonColumns.id(row, column);
        List<Learner> byMail = id.contains("@") ? roster.withExactly(id) : List.of();
        return (byMail.isEmpty() ? roster.withId(id) : byMail)
                .stream()
                        .filter(learner -> columns.mayBeOfPlatform(column) || !isOnlyPlatformId(learner, id))
                        .toList();
    }

    private static boolean isOnlyPlatformId(Learner learner, String id) {
        Optional<String> number = Roster.withoutZeros(id);
        return number.isPresent()
                && number.equals(Roster.withoutZeros(learner.id()))
                && learner.idsAndLogins().map(Roster::withoutZeros).noneMatch(number::equals);
    }

    /** A short form such as "Okafor" is enough, unless it is somebody else's whole name. */
    private static boolean agrees(Learner learner, String name, NameMatch named) {
        if (!named.learners().isEmpty()) {
            return named.learners().contains(learner);
        }
        return !learner.named()
                || learner.answersTo(name)
                || !NormalizedWords.of(name).isEmpty() && learner.nameWords().containsAll(NormalizedWords.of(name));
    }

    /** Whether the row's unknown ids contradict the learner, who has an id of the same kind (number or address). */
    private boolean hasOtherId(Learner learner, InputRow row) {
        return filledIds(row).stream()
                .map(column -> PersonColumns.id(row, column))
                .anyMatch(id -> learner.ids().stream().anyMatch(own -> areSameKind(id, own)));
    }

    private static boolean areSameKind(String one, String other) {
        return Learner.isAddress(one) && Learner.isAddress(other)
                || Roster.withoutZeros(one).isPresent()
                        && Roster.withoutZeros(other).isPresent();
    }
}
