package gossipkit.grading.instructor.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.instructor.cli.StoredScores;
import gossipkit.grading.instructor.cli.term.GitTerm.Outcome;
import gossipkit.grading.instructor.cli.term.MarkModel.Expected;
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

/**
 * Plays the same terms on every site, with a batch after each day. All must give the marks of one model, in which
 * unchanged code keeps its time and an extension can only remove late days. Git terms add branches, the teacher's
 * commits and pairs of adjustments, where a doubtful mark must be listed.
 *
 * <p>For a part of the long run, set the
 * properties {@code terms} and {@code gitTerms}, two counts, and {@code sites}, a regular expression.
 */
class WholeTermTest {

    private static final int QUICK_TERMS = 3;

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

    private static Stream<Arguments> fewTerms() {
        return LongStream.range(1, QUICK_TERMS).boxed().flatMap(WholeTermTest::onEachSite);
    }

    private static Stream<Arguments> manyTerms() {
        return LongStream.range(QUICK_TERMS, Long.getLong("terms", 100)).boxed().flatMap(WholeTermTest::onEachSite);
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
    @Tag("exhaustive")
    @Tag("weekly")
    void manyMoreTermsFollowTheModel(long seed, Site site) throws IOException {
        marksFollowTheModelAndEachChangeIsListedWithItsCause(seed, site);
    }

    @ParameterizedTest
    @MethodSource("fewTerms")
    @Tag("slow")
    @Tag("long")
    void moreTermsFollowTheModel(long seed, Site site) throws IOException {
        marksFollowTheModelAndEachChangeIsListedWithItsCause(seed, site);
    }

    @ParameterizedTest
    @MethodSource("oneTerm")
    @Tag("slow")
    void marksFollowTheModelAndEachChangeIsListedWithItsCause(long seed, Site site) throws IOException {
        Term term = new Term(seed);
        MarkModel model = new MarkModel(term, site.flags().contains("--at-deadline"));
        String settings = term.settings();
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
            for (Student student : term.enrolled()) {
                if (student.mark.isEmpty() && ambiguous.contains(model.counted(student.team))) {
                    assertThat(screen).containsPattern("check " + student.name + ": .*the earlier time counts");
                    before.remove(student.name);
                    continue;
                }
                Expected now = model.of(student);
                assertThat(marks.get(student.name))
                        .as(
                                "%s on day %d of %s, due %s%n%s%n%s",
                                student.name, day, settings, model.due(student.team), student.team.uploads(), screen)
                        .isEqualTo(now.result());
                // Everybody was punctual on the first day. A teacher who types the late days needs no notice.
                if (isLateByTheKitsCount(now) && (!(site instanceof GitSite) || model.losesByLateWork(student))) {
                    assertThat(new Listings(screen, folder.resolve("out")).inTable())
                            .as(
                                    "seed %d, %s: late work replaces punctual work in %s%n%s",
                                    seed, site, student.team.uploads(), screen)
                            .contains(student.name);
                }
                Expected old = before.put(student.name, now);
                if (old != null) {
                    changeOf(student.name, screen).ifPresent(line -> assertCauses(line, old, now));
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, false", "2, true"})
    @Tag("slow")
    @Tag("long")
    void anUpdateThatLeavesTheLabAloneChangesNoMark(long seed, boolean atDeadline) throws Exception {
        Site site = atDeadline ? new GitSite(seed, "--at-deadline") : new GitSite(seed);
        marksFollowTheModelAndEachChangeIsListedWithItsCause(seed, site);
        Map<String, String> before = marks;

        GitSite.update(folder.resolve("in"));
        batch(List.of());

        assertThat(marks).isEqualTo(before);
    }

    private boolean isLateByTheKitsCount(Expected mark) {
        return mark.lateDays() > 0 && !mark.setByHand() && !givenTables.containsKey("late");
    }

    private static Stream<Arguments> manyGitTerms() {
        return LongStream.range(0, Long.getLong("gitTerms", 4))
                .boxed()
                .flatMap(seed -> Stream.of(Arguments.of(seed, false), Arguments.of(seed, true)));
    }

    @ParameterizedTest
    @MethodSource("manyGitTerms")
    @Tag("exhaustive")
    @Tag("weekly")
    void everyStoryHoldsWithEveryPairOfCells(long seed, boolean atDeadline) throws IOException {
        GitTerm term = new GitTerm(seed, atDeadline, Story.ALL, folder);
        term.command(List.of(Cell.ALL.get((int) seed % Cell.ALL.size()))).assertAllAgreeWithClassJson();
        playCells(term, Cell.ALL);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, false"})
    @Tag("slow")
    @Tag("long")
    void theLatestPunctualWorkOnAnyBranchIsGradedOrListed(long seed, boolean atDeadline) throws IOException {
        playCells(new GitTerm(seed, atDeadline, Story.ALL, folder), List.of());
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true"})
    @Tag("slow")
    @Tag("long")
    void eachCellOfAPairHasAnEffectOrGetsAWord(long seed, boolean atDeadline) throws IOException {
        List<Story> stories = List.of(Story.ON_MAIN, Story.FORCED_PUSH, Story.LATE_AFTER_PUNCTUAL);
        playCells(new GitTerm(seed, atDeadline, stories, folder), Cell.ALL);
    }

    @Test
    @Tag("slow")
    @Tag("long")
    void longNoticesPushNoOtherOutOfTheRemark() throws IOException {
        Outcome outcome = new GitTerm(1, false, Story.ALL, folder)
                .batch(List.of(new Cell("adjust", "days", 0), new Cell("late", "days", 2)))
                .get(Story.BRANCH_CONTINUED_LATE);

        assertThat(outcome.remark()).contains("other mark: 80.0", "other mark: 70.0", "in --late does not count");
    }

    @Test
    @Tag("slow")
    @Tag("long")
    void allOutputsListTheSameLearners() throws IOException {
        List<Story> stories = List.of(Story.ON_MAIN, Story.FORCED_PUSH, Story.LATE_SQUASH, Story.WITHIN_GRACE);
        // The points answer the notice that everybody would get for a score of 0.
        Listings listings = new GitTerm(2, true, stories, folder).command(List.of(new Cell("adjust", "points", 3)));

        listings.assertAllAgreeWithClassJson();
        // The work of the forced push is graded too, and gains nothing.
        assertThat(listings.onPage()).containsOnly(Story.LATE_SQUASH.learner, Story.WITHIN_GRACE.learner);
    }

    @Test
    @Tag("slow")
    @Tag("long")
    void aZeroForTheUntouchedStarterSaysSo() throws IOException {
        Listings listings = new GitTerm(2, true, List.of(Story.ON_MAIN, Story.ONLY_LATE), folder).command(List.of());

        assertThat(listings.screen().lines().filter(line -> line.contains("the untouched starter")))
                .singleElement()
                .asString()
                .startsWith("0 points for " + Story.ONLY_LATE.learner);
    }

    @Test
    @Tag("slow")
    @Tag("long")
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
    @Tag("slow")
    void anUneventfulTermListsNobody(long seed, Site site) throws IOException {
        Term term = new Term(seed);
        lab = CourseLabs.of("versions", term.settings());
        random = new SplittableRandom(seed);
        term.teams.forEach(team -> team.uploads().add(new Upload(term.deadline.minusDays(1), 80, "")));
        site.download(term, folder.resolve("in"));

        Listings listings = new Listings(batch(options(term, site)), folder.resolve("out"));

        assertThat(listings.screen()).doesNotContainPattern("[1-9]\\d* notice");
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
            if (outcome.isListed() && cells.isEmpty() && Story.UNEVENTFUL.contains(story)) {
                report.accept("listed without cause");
            }
            term.markBeyondDoubt(story, cells)
                    .filter(mark -> !outcome.isListedForACommit() && !mark.equals(outcome.mark()))
                    .filter(mark -> Story.UNEVENTFUL.contains(story) || !outcome.reaches(mark))
                    .ifPresent(mark -> report.accept("neither listed nor marked " + mark));
            for (Cell cell : cells) {
                List<Cell> others =
                        cells.stream().filter(other -> !other.equals(cell)).toList();
                if (outcome.equals(outcomes.get(others).get(story))) {
                    report.accept("no effect and no word for " + cell);
                }
            }
        });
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

    /** Also checks that the screen lists exactly the marks that change. */
    private String batch(List<String> options) {
        String screen = StoredScores.batch(lab, folder.resolve("in"), folder.resolve("out"), options);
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
        assertThat(line).contains("; ").doesNotContain("before: ");
        assertThat(line.contains("mark in --adjust")).as(line).isEqualTo(!computed);
        assertThat(line.contains("the code changed")).as(line).isEqualTo(computed && old.score() != now.score());
        assertThat(line.contains("late days: ")).as(line).isEqualTo(computed && old.lateDays() != now.lateDays());
    }

    /** The instructor often forgets the options that have not changed. */
    private List<String> options(Term term, Site site) throws IOException {
        List<String> options = new ArrayList<>(givenTables.isEmpty() ? site.flags() : List.of());
        Map<String, String> tables = new TreeMap<>(site.tables(term));
        tables.put(
                "adjust",
                Site.table(
                        "name,reason,points,mark,days,until",
                        term.everybody,
                        student -> adjustments(student, site.until(term, student))));
        for (String option : tables.keySet()) {
            String text = tables.get(option);
            if (!text.equals(givenTables.put(option, text)) || random.nextInt(4) == 0) {
                options.add("--" + option + "=" + Files.writeString(folder.resolve(option + ".csv"), text));
            }
        }
        return options;
    }

    private static String adjustments(Student student, Optional<LocalDateTime> until) {
        List<String> rows = new ArrayList<>();
        student.corrections.forEach(points -> rows.add("style," + points));
        student.mark.ifPresent(mark -> rows.add("oral exam,," + mark));
        if (student.excused) {
            rows.add("excused,,,0");
        }
        String pattern = student.id % 2 == 0 ? "yyyy-MM-dd HH:mm" : "dd.MM.yyyy HH:mm";
        until.ifPresent(time -> rows.add("illness,,,," + Term.format(time, pattern)));
        return rows.stream().map(row -> student.name + "," + row).collect(Collectors.joining("\n"));
    }
}
