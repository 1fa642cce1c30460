package gossipkit.grading.gradebook.platform;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.gradebook.table.Column;
import gossipkit.grading.gradebook.table.InputRow;
import gossipkit.grading.gradebook.table.NormalizedWords;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.gradebook.table.TableLayout;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The learners' logins on a git host, after which their clones are named. They are kept apart from the roster's ids,
 * since anybody may choose a classmate's id or name as a login.
 */
public final class Logins {

    private static final Column GITHUB = Column.text("GitHub username");
    private static final Column IDENTIFIER = Column.text("identifier");

    /** Beside a column that names the host, "Login" and "Username" are the roster's ids. */
    private static final Column LOGIN = new Column(
            "login",
            Column.Kind.TEXT,
            Column.text("GitHub username", "GitHub login", "GitLab username", "GitLab login", "Login", "Username")
                    .keys());

    /** What {@link #add(Table, UnknownNamePolicy)} reads. */
    public static final TableLayout LAYOUT = new TableLayout(
            PersonColumns.ALL,
            List.of(LOGIN),
            List.of(),
            "the header must be name, login; or that of a classroom's roster, with identifier and github_username");

    private static final String HOST = "(?:https?://[^/]+|[\\w.-]+\\.[a-z]{2,})/";

    /** A mention, or the URL of a profile. A longer path does not say which of its parts is the login. */
    private static final Pattern COPIED_LOGIN =
            Pattern.compile("(?i)(?:" + HOST + ")?@?(?<login>[\\w.-]+)/*(?:\\?\\w+=.*)?");

    private final Roster roster;
    private final Map<String, Learner> owners = new HashMap<>();
    private final Set<Learner> withLogin = new HashSet<>();

    /** Each login as it was first written, by its key. Some hosts tell upper case from lower case. */
    private final Map<String, String> spellings = new LinkedHashMap<>();

    /** What the table calls those who are not on the roster, by their logins. */
    private final Map<String, String> strangers = new HashMap<>();

    Logins(Roster roster) {
        this.roster = roster;
    }

    /**
     * Reads the rows that have both a learner and a login. A learner may have several logins.
     *
     * @throws UsageError if a row does not name one learner, or two learners have the same login
     */
    public void add(Table table, UnknownNamePolicy unknown) {
        int column = table.indexOf(LOGIN);
        RowLearnerMatcher names =
                new RowLearnerMatcher(roster, table, learnerColumns(table, column), name -> Optional.empty());
        table.titles().forEach(title -> names.checkTitle(title, unknown));
        Function<InputRow, String> keyIn = row -> keyOf(loginIn(PersonColumns.id(row, column)));
        List<InputRow> rows = table.rows().stream()
                .filter(row -> !NormalizedWords.key(keyIn.apply(row)).isEmpty())
                .filter(row -> names.nameIn(row).isPresent())
                .toList();
        for (InputRow row : names.withoutUnknown(rows, any -> true, unknown)) {
            Learner learner = names.learnerIn(row);
            Learner owner = owners.getOrDefault(keyIn.apply(row), learner);
            if (!owner.equals(learner)) {
                throw row.wrong(
                        column,
                        "is the login of " + Harmless.name(roster.labelOf(owner))
                                + " in an earlier line: correct one of them");
            }
            add(loginIn(PersonColumns.id(row, column)), learner);
        }
        rows.stream()
                .filter(row -> !owners.containsKey(keyIn.apply(row)))
                .forEach(
                        row -> strangers.put(keyIn.apply(row), names.nameIn(row).orElseThrow()));
    }

    /** In GitHub Classroom's roster, "name" is whatever the learner has typed into the profile. */
    private static PersonColumns learnerColumns(Table table, int login) {
        if (table.indexOf(GITHUB) >= 0 && table.indexOf(IDENTIFIER) >= 0) {
            return PersonColumns.only(table.indexOf(IDENTIFIER));
        }
        PersonColumns columns = new PersonColumns(table).without(login);
        if (columns.isEmpty()) {
            throw new UsageError(table.source() + " does not say whose logins these are: " + LAYOUT.advice());
        }
        return columns;
    }

    public void add(String login, Learner owner) {
        owners.put(keyOf(login), owner);
        withLogin.add(owner);
        spellings.putIfAbsent(keyOf(login), login);
    }

    /** That learner's logins, as they were written. */
    public List<String> of(Learner learner) {
        return spellings.entrySet().stream()
                .filter(login -> owners.get(login.getKey()).equals(learner))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** The login in {@code @ada} or {@code https://github.com/ada/}. Other text is returned as it is. */
    static String loginIn(String cell) {
        Matcher copied = COPIED_LOGIN.matcher(cell);
        return copied.matches() ? copied.group("login") : cell;
    }

    public boolean isEmpty() {
        return owners.isEmpty() && strangers.isEmpty();
    }

    public boolean has(String login) {
        return owners.containsKey(keyOf(login)) || strangers.containsKey(keyOf(login));
    }

    Optional<Learner> learnerWith(String login) {
        return Optional.ofNullable(owners.get(keyOf(login)));
    }

    /** Who has that login, which must be known. It is unclear if it also names a team, or a learner without a login. */
    public NameMatch ownerOf(String login) {
        Learner owner = owners.get(keyOf(login));
        if (owner == null) {
            return NameMatch.unclear(
                    List.of(), "has the login of " + strangers.get(keyOf(login)) + ", who is not on the roster");
        }
        List<Learner> others = roster.withNameOrId(login).stream()
                .filter(other -> !withLogin.contains(other))
                .toList();
        return others.isEmpty()
                ? NameMatch.of(List.of(owner)).orTeam(roster.teams().named(login))
                : NameMatch.unclear(
                        NameMatch.union(List.of(owner), others),
                        "has the login of " + roster.labelOf(owner) + ", which is also the id or name of "
                                + roster.labelOf(others.get(0)) + ", who has no login in --logins");
    }

    private static String keyOf(String login) {
        return login.toLowerCase(Locale.ROOT);
    }
}
