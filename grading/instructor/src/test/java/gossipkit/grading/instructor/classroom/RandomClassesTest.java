package gossipkit.grading.instructor.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.Submission;
import gossipkit.grading.instructor.batch.Submissions;
import gossipkit.grading.instructor.classroom.RandomClass.Naming;
import gossipkit.grading.instructor.classroom.RandomClass.Person;
import gossipkit.grading.instructor.classroom.RandomClass.Work;
import gossipkit.grading.instructor.classroom.table.Layout;
import gossipkit.grading.instructor.classroom.table.Table;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** From a folder and tables to {@code gradebook.csv}. Nothing is graded: each work has a score that gives it away. */
class RandomClassesTest {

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
            List<CSVRecord> imported = rows(temporary.path().resolve("out").resolve(Gradebook.IMPORT));
            List<CSVRecord> listed = rows(temporary.path().resolve("out").resolve(Gradebook.MARKS));
            int first = imported.size() - course.people().size();
            int absent = 0;
            for (int row = 0; row < course.people().size(); row++) {
                List<String> cells = imported.get(first + row).toList();
                String mark = cells.get(cells.size() - 1);
                assertThat(cells).contains(course.people().get(row).mail());
                check(course, course.people().get(row), mark);
                if (mark.isEmpty()) {
                    absent++;
                    assertThat(listed.get(1 + row).get(3)).isEmpty();
                    assertThat(listed.get(1 + row).get(5)).isNotEmpty();
                }
            }
            int strangers = listed.size() - 1 - course.people().size();
            assertThat(book.problems()).hasSize(absent + strangers);
            assertThat(book.summary(temporary.path()))
                    .contains("\n" + (course.people().size() - absent) + " mark", "\n" + absent + " learner");
        }
        // A gradebook that gave no marks at all would never give a wrong one.
        Statistics.label("alone").coverage(marked -> marked.check(true).percentage(share -> share > 70));
        Statistics.label("in a team").coverage(marked -> marked.check(true).percentage(share -> share > 40));
    }

    private static void check(RandomClass course, Person person, String mark) {
        Optional<Work> own = course.works().stream()
                .filter(work -> work.authors().contains(person))
                .findFirst();
        if (!mark.isEmpty()) {
            assertThat(own).as("the work of %s in %s", person, course).isPresent();
            assertThat(new BigDecimal(mark))
                    .as("the mark of %s in %s", person, course)
                    .isEqualByComparingTo(BigDecimal.valueOf(own.orElseThrow().score() - person.lateDays()));
        }
        boolean hidden = course.naming() == Naming.CANVAS_ANONYMOUS
                || course.naming() == Naming.MOODLE_BLIND && course.format() == RosterFormat.PLAIN;
        if (own.isPresent() && !hidden) {
            Statistics.label(person.team().isEmpty() ? "alone" : "in a team").collect(!mark.isEmpty());
        }
    }

    private static Gradebook marked(RandomClass course, Random random, Path folder) throws IOException {
        Path handedIn = Files.createDirectory(folder.resolve("in"));
        for (Work work : course.works()) {
            for (String file : work.files()) {
                Files.writeString(handedIn.resolve(file), "" + work.score());
            }
        }
        RandomTables tables = new RandomTables(course, random);
        // The teams are in the roster, in a table of their own, or forgotten.
        int teams = random.nextInt(5);
        Table table = table(folder, tables.roster(teams > 1), Roster.LAYOUT);
        Roster roster = Roster.of(table);
        if (teams == 1) {
            roster.addTeams(table(folder, tables.groups(), Roster.TEAMS));
        }
        List<Submission> all = Submissions.in(handedIn, folder.resolve("out"), Optional.of(roster))
                .all();
        Gradebook book = new Gradebook(roster, Optional.of(new ImportFile(table, "swim", false)), all, 70);
        book.adjustments().addLateDays(table(folder, tables.late(), Adjustments.LATE), BigDecimal.ONE);
        for (Submission submission : all) {
            Points score = scoreOf(submission);
            book.enter(submission.name(), feedback -> Mark.of(score, "graded", feedback, 70));
        }
        book.write(new OutputFolder(folder.resolve("out")));
        return book;
    }

    private static Points scoreOf(Submission submission) throws IOException {
        String score = Files.readString(submission.path());
        for (Path upload : submission.uploads().values()) {
            assertThat(upload).as("the files of one work: %s", submission).hasContent(score);
        }
        return Points.of(Integer.parseInt(score));
    }

    private static Table table(Path folder, byte[] content, Layout layout) throws IOException {
        return Table.read(Files.write(folder.resolve("table"), content), layout, warning -> {});
    }

    private static List<CSVRecord> rows(Path file) throws IOException {
        try (CSVParser parser = CSVParser.parse(Files.readString(file), CSVFormat.DEFAULT)) {
            return parser.getRecords();
        }
    }
}
