package gossipkit.grading.instructor.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.instructor.cli.StoredScores;
import gossipkit.grading.instructor.cli.term.GitTerm.Outcome;
import gossipkit.grading.instructor.cli.term.MarkModel.Evidence;
import gossipkit.grading.instructor.cli.term.MarkModel.Expected;
import gossipkit.grading.instructor.cli.term.MarkModel.Version;
import gossipkit.grading.instructor.cli.term.Term.Student;
import gossipkit.grading.instructor.cli.term.Term.Team;
import gossipkit.grading.instructor.cli.term.Term.Upload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Plays the same terms on every site, with a batch after each day. All must give the marks of one model, in which
 * unchanged code keeps its time and an extension can only remove late days. Git terms add branches, the teacher's
 * commits and pairs of adjustments. There, work that does not count must be listed if it would gain.
 *
 * <p>For a part of the long run, set the
 * properties {@code terms} and {@code gitTerms}, two counts, and {@code sites}, a regular expression.
 */
class WholeTermTest {

    @TempDir
    private Path folder;

    private final Map<String, String> givenTables = new HashMap<>();
    private Map<String, String> marks = Map.of();

    /** New code that a batch saw with a time that it had doubted before. That looks like an outdated download put right. */
    private final Set<Upload> ambiguous = Collections.newSetFromMap(new IdentityHashMap<>());

    private final Map<List<Cell>, Map<Story, Outcome>> outcomes = new HashMap<>();
    private final List<String> disagreements = new ArrayList<>();

    private RandomGenerator random;
    private Lab lab;

    private static Stream<Arguments> manyTerms() {
        return LongStream.range(1, Long.getLong("terms", 20)).boxed().flatMap(WholeTermTest::onEachSite);
    }

    private static Stream<Arguments> onEachSite(long seed) {
        List<Site> sites = new ArrayList<>(List.of(UploadSite.values()));
        MoodleSite.LANGUAGES.forEach(language -> sites.add(new MoodleSite(language, List.of())));
        sites.add(new MoodleSite(
                MoodleSite.LANGUAGES.get((int) seed % MoodleSite.LANGUAGES.size()), List.of("--late-from-roster")));
        sites.add(new GitSite(seed));
        sites.add(new GitSite(seed, "--at-deadline"));
        return sites.stream()
                .filter(site -> site.toString().matches(System.getProperty("sites", ".*")))
                .map(site -> Arguments.of(seed, site));
    }

    @ParameterizedTest
    @MethodSource("manyTerms")
    @Tag("weekly")
    void moreTermsFollowTheModel(long seed, Site site) throws IOException {
        marksFollowTheModelAndEachChangeIsListedWithItsCause(seed, site);
    }

    @ParameterizedTest
    @MethodSource("oneTerm")
    @Tag("ci")
    void marksFollowTheModelAndEachChangeIsListedWithItsCause(long seed, Site site) throws IOException {
        Term term = new Term(seed);
        MarkModel model = site.model(term);
        String settings = term.course.settings();
        lab = CourseLabs.of("versions", settings);
        random = new SplittableRandom(~seed);
        Map<String, Expected> before = new HashMap<>();
        for (int day = 0; day < Term.DAYS; day++) {
            List<Team> doubted = term.teams.stream()
                    .filter(team -> team.repeatsCode() || !team.uploads().isEmpty() && ambiguous.contains(team.last()))
                    .toList();
            term.play(day);
            if (day > 0 && site.hasSeparateTimes() && random.nextInt(3) == 0) {
                batchWithOneOutdatedFile(term, site, doubted);
                before.clear();
            }
            site.download(term, folder.resolve("in"));
            String screen = batch(options(term, site));
            Listings listings = new Listings(screen, folder.resolve("out"));
            for (Student student : term.enrolled()) {
                Team team = student.team;
                if (student.mark.isEmpty() && ambiguous.contains(team.firstWithCodeOf(team.last()))) {
                    assertThat(screen).containsPattern("check " + student.name + ": .*the earlier time counts");
                    before.remove(student.name);
                    continue;
                }
                Expected now = model.of(student);
                String context =
                        "%s on day %d of seed %d, %s: %s%ndue %s, days %s, points %s, essay %d, solution %s%n%s%n%s"
                                .formatted(
                                        student.name,
                                        day,
                                        seed,
                                        site,
                                        settings,
                                        model.due(team),
                                        student.days,
                                        student.corrections,
                                        student.essay,
                                        term.publication,
                                        team.uploads(),
                                        screen);
                assertThat(marks.get(student.name)).as(context).isEqualTo(now.result());
                assertNotices(student, model, site, listings, context);
                if (site instanceof GitSite git) {
                    assertOnlyContendersAreGraded(team, model, git, screen, context);
                }
                Expected old = before.put(student.name, now);
                if (old != null) {
                    changeOf(student.name, screen).ifPresent(line -> assertCauses(line, old, now));
                }
            }
        }
    }

    private void assertNotices(Student student, MarkModel model, Site site, Listings listings, String context) {
        Expected now = model.of(student);
        // An entry of the teacher may get a notice of its own, and may answer another.
        boolean isLeftToTheKit = student.mark.isEmpty() && student.days.isEmpty();
        boolean mayHaveUnusedEntry = !student.corrections.isEmpty()
                || student.extension.filter(model.due(student.team)::isAfter).isPresent();
        if (now.mark().isEmpty()) {
            assertThat(listings.onScreen()).as(context).contains(student.name);
        } else if (isLeftToTheKit
                && !mayHaveUnusedEntry
                && site instanceof GitSite git
                && git.rebasedScores(student.team).isEmpty()) {
            assertThat(listings.doubted()).as(context).doesNotContain(student.name);
        } else if (isLeftToTheKit
                && site.evidence() == Evidence.TIMES
                && now.version().orElseThrow().lateDays() > 0) {
            // Everybody was punctual on the first day, so a late upload has replaced a punctual one.
            assertThat(listings.inTable()).as(context).contains(student.name);
        }
    }

    private void assertOnlyContendersAreGraded(Team team, MarkModel model, GitSite git, String screen, String context)
            throws IOException {
        // Rebased code is graded to see whether its first date would gain.
        List<Integer> scores = new ArrayList<>(git.rebasedScores(team));
        // A learner without accepted work still gets a report, on the starter.
        scores.add(Upload.STARTER);
        team.members().forEach(member -> model.contenders(member).forEach(version -> scores.add(version.score())));
        assertThat(GitSite.gradedScores(team, folder.resolve("in"), screen))
                .as("the graded commits of %s", context)
                .isSubsetOf(scores);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, false", "2, true"})
    @Tag("weekly")
    void anUpdateThatLeavesTheLabAloneChangesNoMark(long seed, boolean atDeadline) throws Exception {
        Site site = atDeadline ? new GitSite(seed, "--at-deadline") : new GitSite(seed);
        marksFollowTheModelAndEachChangeIsListedWithItsCause(seed, site);
        Map<String, String> before = marks;

        GitSite.update(folder.resolve("in"));
        batch(List.of());

        assertThat(marks).isEqualTo(before);
    }

    private static Stream<Arguments> manyGitTerms() {
        return LongStream.range(0, Long.getLong("gitTerms", 1))
                .boxed()
                .flatMap(seed -> Stream.of(Arguments.of(seed, false), Arguments.of(seed, true)));
    }

    @ParameterizedTest
    @MethodSource("manyGitTerms")
    @Tag("weekly")
    void everyStoryHoldsWithEveryPairOfCells(long seed, boolean atDeadline) throws IOException {
        GitTerm term = new GitTerm(seed, atDeadline, Story.ALL, folder);
        term.command(List.of(Cell.ALL.get((int) seed % Cell.ALL.size()))).assertAllAgreeWithClassJson();
        playCells(term, Cell.ALL);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, false"})
    @Tag("ci")
    void eachStoryGetsTheModelsMarkAndBetterWorkElsewhereIsListed(long seed, boolean atDeadline) throws IOException {
        playCells(new GitTerm(seed, atDeadline, Story.ALL, folder), List.of());
    }

    @Test
    @Tag("ci")
    void withoutAKnownHandoutAnAnswerInTwoClonesLeavesNoMarkOnlyWhereItWouldWin() throws IOException {
        List<Story> stories = List.of(Story.ONLY_PULLED_ANSWER, Story.WORK_AND_ANSWER);

        GitTerm onALateDay = new GitTerm(1, false, stories, folder.resolve("late"));
        GitTerm afterTheLastDay = new GitTerm(1, true, stories, folder.resolve("after"));
        onALateDay.forgetHandout();
        afterTheLastDay.forgetHandout();

        assertThat(onALateDay.batch(List.of()).values())
                .extracting(Outcome::mark)
                .containsOnly("");
        assertThat(afterTheLastDay.batch(List.of()).get(Story.WORK_AND_ANSWER).mark())
                .isEqualTo(afterTheLastDay.mark(Story.WORK_AND_ANSWER, List.of()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("ci")
    void zeroDaysInTheLateTableExcuseOnlyWhereLateWorkIsAccepted(boolean atDeadline) throws IOException {
        List<Cell> cells = List.of(new Cell("late", "days", 0));
        GitTerm term = new GitTerm(0, atDeadline, List.of(Story.LATE_AFTER_PUNCTUAL, Story.ONLY_LATE), folder);

        Map<Story, Outcome> all = term.batch(cells);

        assertThat(all)
                .allSatisfy((story, outcome) -> assertThat(outcome.mark()).isEqualTo(term.mark(story, cells)));
        assertThat(all.get(Story.ONLY_LATE).mark().isEmpty()).isEqualTo(atDeadline);
    }

    @Test
    @Tag("ci")
    void eachCellOfAPairHasAnEffectOrGetsAWord() throws IOException {
        List<Story> stories = List.of(Story.ON_MAIN, Story.FORCED_PUSH, Story.LATE_AFTER_PUNCTUAL);
        playCells(new GitTerm(0, false, stories, folder), Cell.ALL);
    }

    @Test
    @Tag("ci")
    void longNoticesPushNoOtherOutOfTheRemark() throws IOException {
        Outcome outcome = new GitTerm(1, false, Story.ALL, folder)
                .batch(List.of(new Cell("adjust", "days", 0), new Cell("late", "days", 2)))
                .get(Story.BRANCH_CONTINUED_LATE);

        assertThat(outcome.remark()).contains("other mark: 80.0", "in --late does not count");
    }

    @Test
    @Tag("weekly")
    void allOutputsListTheSameLearners() throws IOException {
        List<Story> stories =
                List.of(Story.ON_MAIN, Story.FORCED_PUSH, Story.LATE_SQUASH, Story.WITHIN_GRACE, Story.ONLY_LATE);
        // The points answer the notice that everybody would get for a score of 0.
        Listings listings = new GitTerm(2, true, stories, folder).command(List.of(new Cell("adjust", "points", 3)));

        listings.assertAllAgreeWithClassJson();
        // The work of the forced push and of the squash is graded too, and gains nothing.
        // One git name in another clone is that of the first learner, whose score of 0 therefore gives no mark.
        assertThat(listings.onPage()).containsOnly(Story.ON_MAIN.learner, Story.ONLY_LATE.learner);
    }

    @Test
    @Tag("weekly")
    void theUntouchedStarterGetsZeroWithoutANotice() throws IOException {
        Listings listings = new GitTerm(2, true, List.of(Story.NO_WORK), folder).command(List.of());

        assertThat(Table.cellsOf(listings.out().resolve("final.csv"), "learner", "final"))
                .containsExactly(List.of(Story.NO_WORK.learner, "0.0"));
        assertThat(listings.onPage()).isEmpty();
    }

    @Test
    @Tag("ci")
    void gitNamesChangeNoMark() throws IOException {
        List<List<String>> draws = new ArrayList<>();
        for (int draw = 0; draw < 3; draw++) {
            GitTerm term = new GitTerm(0, new SplittableRandom(draw), false, Story.ALL, folder.resolve("draw" + draw));
            Map<Story, Outcome> all = term.batch(List.of());
            assertThat(all.get(Story.LATE_BEFORE_OWN_UPDATE).score()).isIn("60.0", "70.0", "80.0");
            draws.add(all.values().stream().map(Outcome::mark).toList());
        }

        assertThat(draws).containsOnly(draws.get(0));
    }

    private static Stream<Arguments> oneTerm() {
        return onEachSite(0);
    }

    @ParameterizedTest
    @MethodSource("oneTerm")
    void anUneventfulTermListsNobody(long seed, Site site) throws IOException {
        Term term = uneventfulTerm(seed, site);

        assertNobodyIsListed(batch(options(term, site)));
    }

    @Test
    void clonesBesideAWorksheetWithoutSubmissionsListNobody() throws IOException {
        Term term = uneventfulTerm(0, new GitSite(0));
        String worksheet = Site.table(
                "Identifier,Full name,Email address,Status,Group,Grade,Maximum grade,Last modified (submission)",
                term.enrolled(),
                student -> "Participant %d,%s,%s@uni.example,No submission,%s,,20,-"
                        .formatted(student.id, student.name, student.login(), student.team.name()));

        assertNobodyIsListed(batch(List.of("--roster=" + Files.writeString(folder.resolve("roster.csv"), worksheet))));
    }

    @ParameterizedTest
    @MethodSource("oneTerm")
    void theResultsHaveOneFileOfMarksToUpload(long seed, Site site) throws IOException {
        batch(options(uneventfulTerm(seed, site), site));

        assertThat(List.of("gradebook.csv", "moodle/marks.csv", "canvas/marks.csv"))
                .filteredOn(file -> Files.exists(folder.resolve("out").resolve(file)))
                .containsExactly(site.export());
    }

    /** Everybody hands in once and in time. Some pass, some have too few points, and some break a guarantee. */
    private Term uneventfulTerm(long seed, Site site) throws IOException {
        Term term = new Term(seed);
        lab = CourseLabs.of("versions", term.course.settings());
        random = new SplittableRandom(seed);
        LocalDateTime time = term.course.deadline().minusDays(1);
        term.teams.forEach(team ->
                team.uploads().add(new Upload(time, List.of(80, 60, 95).get(team.number() % 3), "")));
        // Without times or flags, only the teacher can say that nobody is late.
        term.everybody.forEach(student -> student.inLateTable = site.evidence() == Evidence.NONE);
        site.download(term, folder.resolve("in"));
        return term;
    }

    private void assertNobodyIsListed(String screen) {
        Listings listings = new Listings(screen, folder.resolve("out"));
        assertThat(screen).doesNotContainPattern("[1-9]\\d* notice");
        assertThat(screen.lines().filter(line -> line.startsWith("graded: ")).map(line -> line.split("/")[0]))
                .as("one commit of each clone is enough")
                .doesNotHaveDuplicates();
        assertThat(listings.onScreen()).isEmpty();
        assertThat(listings.inTable()).isEmpty();
    }

    /** Runs a batch without cells, with each cell, and with each pair. */
    private void playCells(GitTerm term, List<Cell> cells) throws IOException {
        judge(term, List.of());
        for (Cell second : cells) {
            judge(term, List.of(second));
            for (Cell first : cells.subList(0, cells.indexOf(second))) {
                try {
                    judge(term, List.of(first, second));
                } catch (UsageError refusal) {
                    if (!first.contradicts(second)) {
                        throw refusal;
                    }
                    assertThat(refusal).hasMessageContainingAll("adjust.csv", "line");
                }
            }
        }
        assertThat(disagreements).isEmpty();
    }

    private void judge(GitTerm term, List<Cell> cells) throws IOException {
        outcomes.put(cells, term.batch(cells));
        outcomes.get(cells).forEach((story, outcome) -> {
            Consumer<String> report =
                    fault -> disagreements.add(fault + ": " + term.describe(story, cells) + ", " + outcome);
            if (!term.ownScores(story).contains(outcome.score())) {
                report.accept("the teacher's answer is graded");
            }
            String mark = term.mark(story, cells);
            if (!outcome.mark().equals(mark)) {
                report.accept("not marked '" + mark + "'");
            }
            boolean gains = term.otherWorkGains(story, cells);
            if (gains && !outcome.isListedForACommit()) {
                report.accept("better work is not listed");
            }
            // A late commit before an update of the handout may be the teacher's.
            boolean hasCause = gains || mark.isEmpty() || story == Story.LATE_BEFORE_OWN_UPDATE;
            if (cells.isEmpty() && outcome.isListed() && !hasCause) {
                report.accept("listed without cause");
            }
            if (cells.isEmpty() && outcome.gradedTwice() && Story.UNEVENTFUL.contains(story)) {
                report.accept("a second commit is graded");
            }
            cells.stream()
                    .filter(cell -> isIgnored(cell, cells, term, story))
                    .forEach(cell -> report.accept("no effect and no word for " + cell));
        });
    }

    private boolean isIgnored(Cell cell, List<Cell> cells, GitTerm term, Story story) {
        Outcome outcome = outcomes.get(cells).get(story);
        List<Cell> others = cells.stream().filter(other -> !other.equals(cell)).toList();
        // Late days have nothing to change where an earlier commit wins.
        boolean isSettled = cell.isLateDays() && term.mark(story, List.of(cell)).equals(term.mark(story, List.of()));
        // Without a mark, one notice covers all lines with points.
        boolean hasWord = cell.column().equals("points")
                && outcome.mark().isEmpty()
                && outcome.remark().contains("\"points\" does not count");
        // While rule 9 leaves no mark, there is none for late days or an extension to have an effect on.
        boolean lacksMark =
                story == Story.NOTHING_ON_MAIN && List.of("days", "until").contains(cell.column());
        return !isSettled
                && !hasWord
                && !lacksMark
                && outcome.equals(outcomes.get(others).get(story));
    }

    /** Its marks may be wrong, but must leave no trace in those of the next run. */
    private void batchWithOneOutdatedFile(Term term, Site site, List<Team> doubted) throws IOException {
        if (random.nextBoolean()) {
            batch(options(term, site));
        } else {
            site.download(term, folder.resolve("in"));
            batch(List.of());
            doubted.stream().filter(team -> !team.repeatsCode()).forEach(team -> ambiguous.add(team.last()));
        }
    }

    /** Also checks that the screen lists exactly the marks that change, and that all remarks cite rules. */
    private String batch(List<String> options) {
        String screen = StoredScores.batch(lab, folder.resolve("in"), folder.resolve("out"), options);
        assertThat(Citations.missingIn(new Listings(screen, folder.resolve("out"))))
                .isEmpty();
        Map<String, String> before = marks;
        marks = Table.cellsOf(folder.resolve("out/final.csv"), "learner", "final", "passed").stream()
                .filter(row -> !row.get(0).isEmpty())
                .collect(Collectors.toMap(row -> row.get(0), row -> (row.get(1) + " " + row.get(2)).strip()));
        before.forEach((name, old) -> assertThat(changeOf(name, screen).isPresent())
                .as("whether %s is listed in%n%s", name, screen)
                .isEqualTo(!old.equals(marks.getOrDefault(name, ""))));
        return screen;
    }

    private static Optional<String> changeOf(String name, String screen) {
        return screen.lines()
                .filter(line -> line.startsWith("  " + name + ": "))
                .findFirst();
    }

    private static void assertCauses(String line, Expected old, Expected now) {
        boolean computed = !old.setByHand() && !now.setByHand();
        assertThat(line).contains("; ");
        if (old.mark().isPresent()) {
            assertThat(line).doesNotContain("before: ");
        }
        assertThat(line.contains("mark in --adjust")).as(line).isEqualTo(!computed);
        if (!computed) {
            assertThat(line).doesNotContain("the code changed", "late days: ");
        } else if (old.version().isPresent() && now.version().isPresent()) {
            Version then = old.version().get();
            Version today = now.version().get();
            if (then.score() == today.score()) {
                assertThat(line).doesNotContain("the code changed");
            } else {
                assertThat(line).containsAnyOf("the code changed", "the best accepted commit counts");
            }
            assertThat(line.contains("late days: ")).as(line).isEqualTo(then.lateDays() != today.lateDays());
        }
    }

    /** The instructor often forgets the options that have not changed. */
    private List<String> options(Term term, Site site) throws IOException {
        List<String> options = new ArrayList<>(givenTables.isEmpty() ? site.flags() : List.of());
        Map<String, String> tables = new TreeMap<>(site.tables(term));
        tables.put(
                "adjust",
                Site.table(
                        "name,reason,points,mark,days,until" + (term.course.essayWorth() > 0 ? ",essay" : ""),
                        term.everybody,
                        student -> adjustments(student, term.course, site.until(term, student))));
        for (String option : tables.keySet()) {
            String text = tables.get(option);
            if (!text.equals(givenTables.put(option, text)) || random.nextInt(4) == 0) {
                options.add("--" + option + "=" + Files.writeString(folder.resolve(option + ".csv"), text));
            }
        }
        return options;
    }

    private static String adjustments(Student student, Course course, Optional<LocalDateTime> until) {
        List<String> rows = new ArrayList<>();
        student.corrections.forEach(points -> rows.add("style," + points));
        student.mark.ifPresent(mark -> rows.add("oral exam,," + mark));
        student.days.ifPresent(days -> rows.add("as agreed,,," + days));
        if (course.essayWorth() > 0) {
            rows.add(",,,,," + student.essay);
        }
        String pattern = student.id % 2 == 0 ? "yyyy-MM-dd HH:mm" : "dd.MM.yyyy HH:mm";
        until.ifPresent(time -> rows.add("illness,,,," + Term.format(time, pattern)));
        return rows.stream().map(row -> student.name + "," + row).collect(Collectors.joining("\n"));
    }
}
