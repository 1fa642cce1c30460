package gossipkit.grading.gradebook;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.RandomClass.Naming;
import gossipkit.grading.gradebook.RandomClass.Person;
import gossipkit.grading.gradebook.RandomClass.Work;
import gossipkit.grading.gradebook.export.ExportRecord;
import gossipkit.grading.gradebook.export.ImportFile;
import gossipkit.grading.gradebook.export.MarkExport;
import gossipkit.grading.gradebook.platform.DownloadName;
import gossipkit.grading.gradebook.platform.MoodleNaming;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.platform.UnknownNamePolicy;
import gossipkit.grading.gradebook.reading.Adjustments;
import gossipkit.grading.gradebook.reading.Origins;
import gossipkit.grading.gradebook.reading.Schemes;
import gossipkit.grading.gradebook.reading.SubmissionAuthors;
import gossipkit.grading.gradebook.reading.SubmissionDownload;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.gradebook.table.TableLayout;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.marking.Score;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.assertj.core.api.Assertions;

/** From a folder and tables to the file to upload. Nothing is graded: each work has a score that gives it away. */
@Tag("ci")
class RandomClassesTest {

    /** A compiler quotes the submission, so anything may be in a remark. */
    private static final List<String> SOURCE_PARTS =
            List.of("\\\"", "\"", "\\", ",", ";", "<T>", "</p>", "a<b", "&&", "&lt;", "'", "x", ". ", "é", " ^");

    @Provide
    Arbitrary<Long> seeds() {
        return Arbitraries.randomValue(Random::nextLong);
    }

    @Property(tries = 300, seed = "37")
    @StatisticsReport(onFailureOnly = true)
    void eachMarkIsTheRightLearnersOrIsAbsentAndListed(@ForAll("seeds") long seed) throws IOException {
        Random random = new Random(seed);
        RandomClass course = new RandomClass(random);
        try (TemporaryFolder temporary = TemporaryFolder.create("class")) {
            Gradebook book = marked(course, random, temporary.path());
            List<CSVRecord> imported = rows(TestCourse.uploadIn(temporary.path().resolve("out")));
            List<CSVRecord> listed = rows(temporary.path().resolve("out").resolve(MarkExport.MARKS));
            int absent = 0;
            for (int row = 0; row < course.people().size(); row++) {
                String mark = markOf(course.people().get(row), imported);
                check(course, course.people().get(row), mark);
                if (mark.isEmpty()) {
                    absent++;
                    assertThat(listed.get(1 + row).get(3)).isEmpty();
                    assertThat(listed.get(1 + row).get(5)).isNotEmpty();
                }
            }
            int strangers = listed.size() - 1 - course.people().size();
            assertThat(book.export().problems()).hasSize(absent + strangers);
            assertThat(book.export().summary(temporary.path()))
                    .contains("\n" + (course.people().size() - absent) + " mark", ", " + absent + " without a mark");
        }
        // A gradebook that gave no marks at all would never give a wrong one.
        Statistics.label("alone").coverage(marked -> marked.check(true).percentage(share -> share > 70));
        Statistics.label("in a team").coverage(marked -> marked.check(true).percentage(share -> share > 40));
    }

    @Property(tries = 60, seed = "51")
    @StatisticsReport(onFailureOnly = true)
    void afterTwoRegradesMoodleShowsTheLastMarksAndAllThatTheInstructorWrote(@ForAll("seeds") long seed)
            throws IOException {
        Random random = new Random(seed);
        RandomClass course = Stream.generate(() -> new RandomClass(random))
                .filter(one -> one.format() == RandomClass.Format.MOODLE)
                .findFirst()
                .orElseThrow();
        FakeMoodle moodle = new FakeMoodle(course.people());
        Map<Person, List<String>> written = new HashMap<>();
        Map<Integer, Score> marks = new HashMap<>();
        try (TemporaryFolder temporary = TemporaryFolder.create("class")) {
            handIn(course, temporary.path());
            for (int round = 0; round < 3; round++) {
                course.works()
                        .forEach(work -> marks.compute(
                                work.score(), (key, old) -> old == null || random.nextBoolean() ? mark(random) : old));
                Map<Person, String> before =
                        course.people().stream().collect(Collectors.toMap(one -> one, moodle::comment));
                Map<Person, List<String>> read =
                        course.people().stream().collect(Collectors.toMap(one -> one, moodle::paragraphs));
                gradeAndUpload(moodle, marks, temporary.path());
                for (Person person : course.people()) {
                    List<String> own = written.computeIfAbsent(person, first -> new ArrayList<>());
                    checkInMoodle(course, person, moodle, marks, own);
                    if (moodle.paragraphs(person).equals(read.get(person))) {
                        assertThat(moodle.comment(person)).as("with its links").isEqualTo(before.get(person));
                    }
                    if (!moodle.grade(person).isEmpty() && random.nextBoolean()) {
                        moodle.addParagraph(person, "See <a href=\"x\">note " + round + "</a> on Set&lt;Dot> \\\"");
                        own.add("See note " + round + " on Set<Dot> \\\"");
                    }
                }
            }
        }
        Statistics.label("in Moodle").coverage(marked -> marked.check(true).percentage(share -> share > 50));
    }

    /** Empty if the learner has no row: Moodle and Canvas get only the rows that change. */
    private static String markOf(Person person, List<CSVRecord> imported) {
        List<CSVRecord> own = imported.stream()
                .filter(row -> row.toList().contains(person.mail()))
                .toList();
        assertThat(own).hasSizeLessThan(2);
        return own.isEmpty() ? "" : own.get(0).get(own.get(0).size() - 1);
    }

    private static Score mark(Random random) {
        if (random.nextBoolean()) {
            Points score = new Points(700 + random.nextInt(301));
            return Score.of(score, "passed: " + score + " of 100");
        }
        String source = random.ints(6, 0, SOURCE_PARTS.size())
                .mapToObj(SOURCE_PARTS::get)
                .collect(Collectors.joining());
        return Score.of(Points.ZERO, "not graded: it does not compile: " + source + "^");
    }

    /** @param marks by the number in the files of a work, which is also the text of its report */
    private static void gradeAndUpload(FakeMoodle moodle, Map<Integer, Score> marks, Path folder) throws IOException {
        Path out = folder.resolve("out");
        Table table = table(folder, moodle.worksheet().getBytes(StandardCharsets.UTF_8), Roster.LAYOUT);
        Roster roster = Roster.of(table);
        List<Submission> all =
                SubmissionDownload.in(folder.resolve("in"), Optional.of(roster)).submissions();
        Gradebook book = gradebook(roster, table, Optional.empty(), all, folder);
        for (Submission submission : all) {
            String work = Files.readString(submission.path());
            book.enter(submission.name(), MarkingScheme.Work.CODE, marks.get(Integer.valueOf(work)));
            OutputFolder.writeFile(out.resolve("reports/" + submission.folder() + "/report.html"), work);
        }
        book.export().write(new RecordedFolder(out, new Backups()));
        String steps = book.export().summary(out);
        moodle.uploadWorksheet(out.resolve("moodle/marks.csv"), steps.contains("modified more recently"));
        if (steps.contains("feedback.zip")) {
            moodle.uploadFeedback(out.resolve("moodle/feedback.zip"));
        }
        assertThat(Files.readString(out.resolve("moodle/marks.csv"))).doesNotContain("\\\"");
    }

    private static void checkInMoodle(
            RandomClass course, Person person, FakeMoodle moodle, Map<Integer, Score> marks, List<String> paragraphs) {
        Statistics.label("in Moodle").collect(!moodle.grade(person).isEmpty());
        if (moodle.grade(person).isEmpty()) {
            assertThat(moodle.comment(person)).isEmpty();
            return;
        }
        int work = workOf(course, person).orElseThrow().score();
        if (!moodle.hasTeams()) {
            assertThat(moodle.report(person.id())).isEqualTo("" + work);
        } else if (!person.team().isEmpty()) {
            new MoodleNaming()
                    .read(workOf(course, person).orElseThrow().files().get(0))
                    .flatMap(DownloadName::id)
                    .ifPresent(group ->
                            assertThat(moodle.report(Integer.parseInt(group))).isEqualTo("" + work));
        }
        assertThat(new BigDecimal(moodle.grade(person)))
                .isEqualByComparingTo(marks.get(work).points().toString());
        assertThat(moodle.paragraphs(person))
                .containsExactlyElementsOf(
                        Stream.concat(Stream.of(marks.get(work).result().replaceAll(" +", " ")), paragraphs.stream())
                                .toList());
    }

    private static Optional<Work> workOf(RandomClass course, Person person) {
        return course.works().stream()
                .filter(work -> work.authors().contains(person))
                .findFirst();
    }

    private static void check(RandomClass course, Person person, String mark) {
        Optional<Work> own = workOf(course, person);
        if (!mark.isEmpty()) {
            assertThat(own).as("the work of %s in %s", person, course).isPresent();
            assertThat(new BigDecimal(mark))
                    .as("the mark of %s in %s", person, course)
                    .isEqualByComparingTo(BigDecimal.valueOf(own.orElseThrow().score() - person.lateDays()));
        }
        boolean hidden = course.naming() == Naming.CANVAS_ANONYMOUS
                || course.naming() == Naming.MOODLE_BLIND && course.format() == RandomClass.Format.PLAIN;
        if (own.isPresent() && !hidden) {
            Statistics.label(person.team().isEmpty() ? "alone" : "in a team").collect(!mark.isEmpty());
        }
    }

    private static Path handIn(RandomClass course, Path folder) throws IOException {
        Path handedIn = Files.createDirectory(folder.resolve("in"));
        for (Work work : course.works()) {
            for (String file : work.files()) {
                Files.writeString(handedIn.resolve(file), "" + work.score());
            }
        }
        return handedIn;
    }

    private static Gradebook marked(RandomClass course, Random random, Path folder) throws IOException {
        Path handedIn = handIn(course, folder);
        RandomTables tables = new RandomTables(course, random);
        // The teams are in the roster, in a table of their own, or forgotten.
        int teams = random.nextInt(5);
        Table table = table(folder, tables.roster(teams > 1), Roster.LAYOUT);
        Roster roster = Roster.of(table);
        if (teams == 1) {
            roster.addTeams(table(folder, tables.groups(), Roster.TEAMS), new UnknownNamePolicy(Assertions::fail));
        }
        List<Submission> all =
                SubmissionDownload.in(handedIn, Optional.of(roster)).submissions();
        Gradebook book =
                gradebook(roster, table, Optional.of(table(folder, tables.late(), Adjustments.LATE)), all, folder);
        for (Submission submission : all) {
            Points score = scoreOf(submission);
            book.enter(submission.name(), MarkingScheme.Work.CODE, Score.of(score, "graded"));
        }
        book.export().write(new RecordedFolder(folder.resolve("out"), new Backups()));
        return book;
    }

    private static Points scoreOf(Submission submission) throws IOException {
        String score = Files.readString(submission.path());
        for (Path upload : submission.uploads().values()) {
            assertThat(upload).as("the files of one work: %s", submission).hasContent(score);
        }
        return Points.of(Integer.parseInt(score));
    }

    private static Table table(Path folder, byte[] content, TableLayout layout) throws IOException {
        return Table.read(Files.write(folder.resolve("table"), content), layout, warning -> {});
    }

    private static List<CSVRecord> rows(Path file) throws IOException {
        try (CSVParser parser = CSVParser.parse(Files.readString(file), CSVFormat.DEFAULT)) {
            return parser.getRecords();
        }
    }

    private static Gradebook gradebook(
            Roster roster, Table table, Optional<Table> late, List<Submission> all, Path folder) {
        ExportRecord exported = ExportRecord.read(folder.resolve("out"));
        SubmissionDownload download = SubmissionDownload.in(folder.resolve("in"), Optional.of(roster));
        SubmissionAuthors owners = new SubmissionAuthors(roster, all, download, Origins.UNKNOWN);
        Adjustments entries = new Adjustments(owners);
        late.ifPresent(days -> entries.addLateDays(days, new UnknownNamePolicy(Assertions::fail)));
        MarkingScheme scheme = new MarkingScheme(
                MarkingScheme.Work.CODE,
                70,
                Map.of(),
                LatePolicy.DEFAULT.withPointsPerDay(BigDecimal.ONE),
                Optional.empty());
        return new Gradebook(
                Schemes.ledger(owners, entries, scheme, false),
                Optional.of(new ImportFile(table, "swim", "swim", exported, false)));
    }
}
