package gossipkit.grading.gradebook.platform;

import gossipkit.grading.gradebook.table.Column;
import gossipkit.grading.gradebook.table.InputRow;
import gossipkit.grading.gradebook.table.NormalizedWords;
import gossipkit.grading.gradebook.table.Table;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** The columns of a table that say who a row is about, with their names in English, German, French and Spanish. */
public final class PersonColumns {

    static final Column NAME = Column.text("name", "Learner", "Participant", "Nom", "Nombre");
    static final Column FULL_NAME = Column.text(
            "Full name",
            "Student",
            "Student name",
            "Learner name",
            "Last name, First name",
            "Vollständiger Name",
            "Nom complet",
            "Nombre completo");
    static final Column FIRST_NAME = Column.text("First name", "Given name", "Forename", "Vorname", "Prénom");
    static final Column LAST_NAME =
            Column.text("Last name", "Surname", "Family name", "Nachname", "Nom de famille", "Apellidos", "Apellido");

    /** The column that may hold the number that a platform writes into the names of downloads. */
    static final Column ID =
            Column.text("Identifier", "Identifiant", "Identificador", "ID", "Canvas user ID", "Canvas ID");

    static final Column OTHER_ID = Column.text(
            "ID number",
            "SIS User ID",
            "SIS Login ID",
            "Username",
            "Login",
            "Email address",
            "Email",
            "Student ID",
            "Student ID number",
            "Student number",
            "Student no",
            "SID",
            "User ID",
            "Login ID",
            "NetID",
            "Matriculation number",
            "Registration number",
            "Roll number",
            "Roll no",
            "Mail",
            "Student email",
            "GitHub username",
            "ID-Nummer",
            "Matrikelnummer",
            "Anmeldename",
            "Benutzername",
            "E-Mail-Adresse",
            "Numéro d'identification",
            "Numéro étudiant",
            "Nom d'utilisateur",
            "Adresse de courriel",
            "Adresse courriel",
            "Courriel",
            "Número de ID",
            "Matrícula",
            "Nombre de usuario",
            "Dirección de correo",
            "Correo electrónico",
            "Correo",
            "OrgDefinedId");

    public static final Column GROUP =
            Column.text("Group", "Team", "Group name", "Team name", "Gruppe", "Groupe", "Équipe", "Grupo", "Equipo");

    public static final List<Column> ALL = List.of(NAME, FULL_NAME, FIRST_NAME, LAST_NAME, ID, OTHER_ID);

    /** Matches an id such as 1041.0, which some programs write if a column of numbers has an empty cell. */
    private static final Pattern ID_WITH_DECIMALS = Pattern.compile("^(\\d+)\\.00?$");

    /** Each name and id is indexed in several forms, so their length and number must be limited. */
    private static final int CHARS_MAX = 200;

    private static final int ID_COLUMNS_MAX = 12;

    // Column indexes. A column that the table lacks is -1, and its cells read as empty.
    private final int name;
    private final int firstName;
    private final int lastName;
    private final List<Integer> platformIds;
    private final List<Integer> ids;

    PersonColumns(Table table) {
        this.name = table.indexOf(table.indexesOf(FULL_NAME).isEmpty() ? NAME : FULL_NAME);
        this.firstName = table.indexOf(FIRST_NAME);
        this.lastName = table.indexOf(LAST_NAME);
        this.platformIds = table.indexesOf(ID);
        this.ids = Stream.concat(platformIds.stream(), table.indexesOf(OTHER_ID).stream())
                .limit(ID_COLUMNS_MAX)
                .toList();
    }

    private PersonColumns(int name, int firstName, int lastName, List<Integer> platformIds, List<Integer> ids) {
        this.name = name;
        this.firstName = firstName;
        this.lastName = lastName;
        this.platformIds = platformIds;
        this.ids = ids;
    }

    /** Reads only that column, which may hold a name or any id. */
    static PersonColumns only(int column) {
        return new PersonColumns(column, -1, -1, List.of(), List.of());
    }

    /** A copy for which that column holds no id. */
    PersonColumns without(int idColumn) {
        List<Integer> others = ids.stream().filter(column -> column != idColumn).toList();
        return new PersonColumns(name, firstName, lastName, platformIds, others);
    }

    boolean isEmpty() {
        return name < 0 && firstName < 0 && lastName < 0 && ids.isEmpty();
    }

    /** The person's full name; empty if the row has no name. */
    String name(InputRow row) {
        String whole = id(row, name);
        String first = shortened(row.cell(firstName));
        String last = shortened(row.cell(lastName));
        if (whole.isEmpty()) {
            return shortened((first + " " + last).strip());
        }
        // Beside "Vorname", "Name" is the family name. Beside "Apellidos", "Nombre" is the given name.
        boolean isPartialName = (firstName < 0 || lastName < 0)
                && !NormalizedWords.of(whole).containsAll(NormalizedWords.of(first + last));
        return isPartialName ? shortened((first + " " + whole + " " + last).strip()) : whole;
    }

    /** The column in which the name of that row begins; -1 if the table has none. */
    int nameColumn(InputRow row) {
        List<Integer> present = Stream.of(name, firstName, lastName)
                .filter(column -> column >= 0)
                .toList();
        return present.stream()
                .filter(column -> !row.cell(column).isEmpty())
                .findFirst()
                .orElse(present.isEmpty() ? -1 : present.get(0));
    }

    List<Integer> idColumns() {
        return ids;
    }

    /** The index of the column with the platform's ids; -1 if there is none. */
    int platformIdColumn() {
        return platformIds.isEmpty() ? -1 : platformIds.get(0);
    }

    /** The digits of the row's id on the platform; empty if it has none. */
    String platformNumber(InputRow row) {
        return id(row, platformIdColumn()).replaceAll("\\D", "");
    }

    /** Whether that column may hold the platform's number. A student number that equals it is a coincidence. */
    boolean mayBeOfPlatform(int column) {
        return platformIds.contains(column);
    }

    static String id(InputRow row, int column) {
        return ID_WITH_DECIMALS.matcher(shortened(row.cell(column))).replaceFirst("$1");
    }

    /** An overlong name, id or team loses its middle. It does so in all tables, so they still fit each other. */
    static String shortened(String text) {
        return StringUtils.abbreviateMiddle(text, "...", CHARS_MAX);
    }
}
