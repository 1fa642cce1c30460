package gossipkit.grading.gradebook.platform;

import gossipkit.grading.gradebook.table.Column;
import gossipkit.grading.gradebook.table.InputRow;
import gossipkit.grading.gradebook.table.Table;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the logins and the teams after which the repositories of a roster's learners are named. */
public final class RepositoryNames {

    private static final Column LOGIN = Column.text(
            "GitHub username",
            "GitHub login",
            "GitLab username",
            "GitLab login",
            "Login",
            "Username",
            "SIS Login ID",
            "Login ID",
            "NetID",
            "Anmeldename",
            "Benutzername",
            "Nom d'utilisateur",
            "Nombre de usuario");

    /** What an id looks like, with the likeliest login first. */
    private enum Shape {
        WORD,
        ADDRESS,
        NUMBER;

        static Shape of(String id) {
            return Learner.isAddress(id) ? ADDRESS : Roster.withoutZeros(id).isPresent() ? NUMBER : WORD;
        }
    }

    private final Roster roster;
    private final RosterFormat format;

    /** @param roster one that was read from a table */
    public RepositoryNames(Roster roster) {
        this.roster = roster;
        this.format = roster.format().orElseThrow();
    }

    /**
     * The index of the roster's column with everybody's login. It is one for all learners, since a value from another
     * column could be a stranger's login.
     */
    public Optional<Integer> loginColumn() {
        PersonColumns columns = new PersonColumns(format.table());
        Stream<Integer> ids = columns.idColumns().stream()
                .filter(column -> !(format.hasPlatformIds() && column == columns.platformIdColumn()))
                .sorted(Comparator.comparing(this::usualShape));
        return Stream.concat(format.table().indexesOf(LOGIN).stream(), ids)
                .filter(column -> filledCells(column).findAny().isPresent())
                .findFirst();
    }

    /** The column in words, for the screen. */
    public String describe(int column) {
        return (usualShape(column) == Shape.ADDRESS ? "the part before the @ in " : "") + "the roster's column "
                + format.rowOf(roster.learners().getFirst()).labelOf(column);
    }

    /** Of an e-mail address, the login is the part before the @. */
    public Optional<String> loginOf(Learner learner, int column) {
        return Optional.of(cell(learner, column).split("@", 2)[0]).filter(login -> !login.isEmpty());
    }

    /**
     * The teams of that table alone. A roster's own groups may be tutorials or sections.
     *
     * @throws UsageError if a row does not name one learner
     */
    public Teams teamsIn(Table table, UnknownNamePolicy unknown) {
        RowLearnerMatcher names = new RowLearnerMatcher(roster, table, _ -> Optional.empty());
        int group = table.indexOf(PersonColumns.GROUP);
        table.titles().forEach(title -> names.checkTitle(title, unknown));
        Teams teams = new Teams();
        for (InputRow row :
                names.withoutUnknown(table.rows(), row -> row.cells().size() > 1, unknown)) {
            teams.add(
                    names.learnerIn(row),
                    PersonColumns.id(row, group),
                    row.header().get(group));
        }
        return teams;
    }

    private Shape usualShape(int column) {
        List<Shape> shapes = filledCells(column).map(Shape::of).toList();
        return Stream.of(Shape.values())
                .max(Comparator.comparingLong(
                        shape -> shapes.stream().filter(shape::equals).count()))
                .orElseThrow();
    }

    private Stream<String> filledCells(int column) {
        return roster.learners().stream().map(learner -> cell(learner, column)).filter(cell -> !cell.isEmpty());
    }

    private String cell(Learner learner, int column) {
        return Logins.loginIn(format.idIn(PersonColumns.id(format.rowOf(learner), column)));
    }
}
