package gossipkit.grading.gradebook.platform;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.table.InputRow;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.gradebook.table.TableLayout;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Who is in the class, and under which names and ids. */
public final class Roster {

    /** What {@link #of(Table)} reads. */
    public static final TableLayout LAYOUT = new TableLayout(
            PersonColumns.ALL,
            List.of(),
            List.of(),
            "a roster needs a column such as Name, First name and Last name, ID, Student ID, Username or Email."
                    + " Download Moodle's worksheet in English, German, French or Spanish, and other exports in"
                    + " English");

    /** What {@link #addTeams} reads. */
    public static final TableLayout TEAMS = TableLayout.of(PersonColumns.ALL, PersonColumns.GROUP);

    private static final Pattern NUMBER = Pattern.compile("\\d+");
    private static final Pattern LEADING_ZEROS = Pattern.compile("^0+(?=\\d)");

    private final Optional<RosterFormat> format;
    private final List<Learner> learners;
    private final Teams teams = new Teams();
    private final Logins logins = new Logins(this);
    private final NameIndex<Learner> byName = NameIndex.forPeople();
    private final NameIndex<Learner> byId = NameIndex.forPeople();
    private final NameIndex<Learner> byIdWithoutZeros = NameIndex.forPeople();
    private final Map<String, List<Learner>> byExactText = new HashMap<>();
    private final Set<String> nameWords = new HashSet<>();

    private Roster(Optional<RosterFormat> format, List<Learner> learners) {
        this.format = format;
        this.learners = learners;
        learners.forEach(this::index);
    }

    /** @throws UsageError if the table names nobody */
    public static Roster of(Table table) {
        RosterFormat format = LearningPlatform.formatOf(table);
        PersonColumns columns = new PersonColumns(table);
        Predicate<InputRow> isLearner = format.learnerRows();
        List<Learner> learners = IntStream.range(0, table.rows().size())
                .filter(row -> isLearner.test(table.rows().get(row)))
                .boxed()
                .flatMap(row -> format.learner(columns, table.rows().get(row), row).stream())
                .filter(learner -> !SummaryRow.is(learner))
                .toList();
        if (learners.isEmpty()) {
            throw new UsageError(table.source() + " names no learners: write one in each row below the header");
        }
        Roster roster = new Roster(Optional.of(format), learners);
        int group = table.indexOf(PersonColumns.GROUP);
        if (group >= 0) {
            learners.forEach(learner -> roster.join(learner, table.rows().get(learner.row()), group));
        }
        return roster;
    }

    /** Where there is no roster, each submission stands for its author. */
    public static Roster of(List<Submission> submissions) {
        List<Learner> learners = new ArrayList<>();
        for (Submission submission : submissions) {
            String id = submission.learnerId().orElse("");
            List<String> ids = id.isEmpty() ? List.of(TypedNameMatcher.withoutEnding(submission.name())) : List.of();
            learners.add(new Learner(DownloadName.learnerOf(submission), true, id, ids, learners.size()));
        }
        return new Roster(Optional.empty(), learners);
    }

    private void index(Learner learner) {
        // Excel saves a letter that its code page lacks as "?". The rest of such a name could be anybody's.
        if (!learner.name().contains("?")) {
            learner.nameOrders().forEach(name -> byName.add(name, learner));
        }
        nameWords.addAll(learner.nameWords());
        Stream.concat(Stream.of(learner.id()), learner.idsAndLogins()).forEach(id -> {
            byId.add(id, learner);
            withoutZeros(id).ifPresent(number -> byIdWithoutZeros.add(number, learner));
        });
        Stream.concat(
                        Stream.of(learner.toString(), learner.name()),
                        learner.ids().stream().filter(Learner::isAddress))
                .map(text -> text.toLowerCase(Locale.ROOT))
                .distinct()
                .forEach(text -> byExactText
                        .computeIfAbsent(text, first -> new ArrayList<>())
                        .add(learner));
    }

    /**
     * Adds the teams of a table of their own, since Canvas's export has none.
     *
     * @throws UsageError if a row does not name one learner
     */
    public void addTeams(Table table, UnknownNamePolicy unknown) {
        RowLearnerMatcher names = new RowLearnerMatcher(this, table, name -> Optional.empty());
        int group = table.indexOf(PersonColumns.GROUP);
        table.titles().forEach(title -> names.checkTitle(title, unknown));
        // All rows are looked up first: a name must not be taken for a team that an earlier row has made.
        List<InputRow> rows =
                names.withoutUnknown(table.rows(), row -> row.cells().size() > 1, unknown);
        List<Learner> members = rows.stream().map(names::learnerIn).toList();
        for (int row = 0; row < members.size(); row++) {
            join(members.get(row), rows.get(row), group);
            teams.declare(members.get(row), PersonColumns.id(rows.get(row), group));
        }
        for (int row = 0; row < members.size(); row++) {
            String name = rows.get(row).cell(group);
            Optional<Teams.Team> team = teams.of(members.get(row));
            if (!name.isEmpty() && Teams.isNoTeam(name) && team.isPresent()) {
                unknown.warn(rows.get(row).place() + " is ignored, because the roster or another line puts this learner"
                        + " into " + Harmless.name(team.get().name()) + ": change it there");
            }
        }
    }

    private void join(Learner learner, InputRow row, int groupColumn) {
        teams.add(learner, PersonColumns.id(row, groupColumn), row.header().get(groupColumn));
    }

    /**
     * Moodle gives the participants of each assignment other numbers.
     *
     * @param file where this roster comes from
     * @param authors finds those of a submission by its name
     * @throws UsageError if this is a worksheet, and none of the downloaded submissions fits it
     */
    public void requireSameAssignment(
            String file, List<Submission> submissions, Function<String, List<Learner>> authors) {
        List<Submission> downloads =
                submissions.stream().filter(one -> one.learnerId().isPresent()).toList();
        if (is(RosterFormat::isOfOneAssignment)
                && downloads.stream()
                        .anyMatch(one -> withId(one.learnerId().orElseThrow()).isEmpty())
                && downloads.stream().allMatch(one -> authors.apply(one.name()).isEmpty())) {
            throw new UsageError(file + " seems to be the worksheet of another assignment: no submission of the"
                    + " download, such as "
                    + Harmless.name(downloads.get(0).name()) + ", fits a row of it."
                    + " Download the worksheet and the submissions from the same assignment");
        }
    }

    /** In the order of the file. */
    public List<Learner> learners() {
        return learners;
    }

    /** Empty if this roster was made from the submissions. */
    public Optional<RosterFormat> format() {
        return format;
    }

    public boolean is(Predicate<RosterFormat> kind) {
        return format.filter(kind).isPresent();
    }

    public boolean isPlain() {
        return is(table -> !table.hasPlatformIds());
    }

    public Teams teams() {
        return teams;
    }

    public Logins logins() {
        return logins;
    }

    /** Those with that name, e-mail address or {@link Learner#toString}, apart from case. */
    public List<Learner> withExactly(String text) {
        return byExactText.getOrDefault(text.toLowerCase(Locale.ROOT), List.of());
    }

    /** Those with that id of any kind. Spreadsheets drop leading zeros, so these count only if somebody has them. */
    public List<Learner> withId(String id) {
        List<Learner> exact = byId.find(id);
        return exact.isEmpty() ? withoutZeros(id).map(byIdWithoutZeros::find).orElse(exact) : exact;
    }

    /** Those with that id, as a program writes it: punctuation counts. */
    List<Learner> withLogin(String login) {
        return withId(login).stream()
                .filter(learner -> withoutZeros(login).isPresent()
                        || learner.idsAndLogins().anyMatch(login::equalsIgnoreCase))
                .toList();
    }

    /** Those with that name, in any order, or with that id. */
    public List<Learner> withNameOrId(String text) {
        return Stream.concat(byName.find(text).stream(), withId(text).stream())
                .distinct()
                .toList();
    }

    /** Those whom a platform may call so. A number in place of a name is a team's, and nobody's id. */
    public List<Learner> withDownloadName(String name) {
        return name.codePoints().anyMatch(Character::isLetter) ? withNameOrId(name) : List.of();
    }

    /** Those who may have made a commit with that author. Anybody can type any author, so this never gives a mark. */
    public List<Learner> withGitAuthor(String name, String address) {
        // GitHub's private addresses are NUMBER+LOGIN@users.noreply.github.com.
        String account = address.replaceFirst("@.*", "").replaceFirst("^\\d+\\+", "");
        return Stream.of(name, address, account)
                .filter(text -> !text.isBlank())
                .flatMap(text -> Stream.concat(withNameOrId(text).stream(), logins.learnerWith(text).stream()))
                .distinct()
                .toList();
    }

    /** Whether anybody's name has that word. */
    boolean hasNameWord(String word) {
        return nameWords.contains(word);
    }

    /** The learner's name, with an id if somebody else has the same name. */
    public String labelOf(Learner learner) {
        Optional<String> id = Stream.concat(Stream.of(learner.id()), learner.ids().stream())
                .filter(text -> !text.isEmpty())
                .findFirst();
        return withExactly(learner.name()).size() > 1 && id.isPresent()
                ? learner.name() + " (" + id.get() + ")"
                : learner.name();
    }

    /** Empty unless the id is a number. */
    static Optional<String> withoutZeros(String id) {
        return Optional.of(id)
                .filter(NUMBER.asMatchPredicate())
                .map(number -> LEADING_ZEROS.matcher(number).replaceFirst(""));
    }
}
