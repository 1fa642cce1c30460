package gossipkit.grading.gradebook;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.gradebook.export.ExportRecord;
import gossipkit.grading.gradebook.export.ImportFile;
import gossipkit.grading.gradebook.export.MarkExport;
import gossipkit.grading.gradebook.ledger.LearnerFacts;
import gossipkit.grading.gradebook.ledger.Ledger;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.LearningPlatform;
import gossipkit.grading.gradebook.platform.Logins;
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
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A class in which each submission scores 87.5, without any grading. */
public final class TestCourse {
    public final List<String> warnings = new ArrayList<>();

    public static final String MOODLE = """
    \ufeffIdentifier,"Full name","Email address",Grade,"Maximum grade","Feedback comments"
    "Participant 11","Zoë van Dijk",zoe@uni.example,,20.00,
    "Participant 12","Wei Li",wei1@uni.example,,20.00,
    "Participant 13","Wei Li",wei2@uni.example,,20.00,
    """;
    public static final String CANVAS = """
    Student,ID,SIS Login ID,Section,Essay (7),Lab 2: SWIM (8),Final Score
    ,,,,Manual Posting,,
        Points Possible,,,,10.00,50.00,(read only)
    "Byron, Ada",21,ada,A,9.00,,90
    "Hopper, Grace",22,grace,A,8.00,EX,80
    """;
    public static final String PLAIN = """
    Surname,Given name,Student ID
    Noether,Emmy,3071
    Gödel,Kurt,03072
    Noether,Max,307
    """;

    private final Path folder;
    private final Charset charset;
    private final Table table;
    private final Roster roster;
    private String column = "swim";
    private String remark = "a <remark>";
    private boolean overwrite;
    private SubmissionDownload download;
    private ImportFile importFile;
    private SubmissionAuthors owners;
    private Adjustments adjustments;
    private boolean lateFromRoster;
    private final List<Notice> noticesOfFirst = new ArrayList<>();
    private Gradebook book;

    public TestCourse(Path parent, String roster) throws IOException {
        this(parent, roster, StandardCharsets.UTF_8);
    }

    TestCourse(Path parent, String roster, Charset charset) throws IOException {
        this.folder = Files.createTempDirectory(parent, "course");
        this.charset = charset;
        this.table = table(roster, Roster.LAYOUT);
        this.roster = Roster.of(table);
        this.roster.teams().addLab("swim");
    }

    public TestCourse column(String name) {
        column = name;
        return this;
    }

    TestCourse remark(String text) {
        remark = text;
        return this;
    }

    /** An earlier batch has exported that mark for the learner in that row. */
    TestCourse exported(int row, String mark, String text) {
        Path out = folder.resolve("out");
        String key = LearningPlatform.formatOf(table).column(column).key();
        ExportRecord.read(out)
                .with(List.of(
                        new ExportRecord.Export(key, roster.learners().get(row).key(), "swim", mark, text, false)))
                .write(new RecordedFolder(out, new Backups()));
        return this;
    }

    /** What the report on that submission says of the final mark. */
    List<String> account(String submission) {
        graded();
        return book().accountOf(submission).paragraphs();
    }

    TestCourse overwriting() {
        overwrite = true;
        return this;
    }

    public TestCourse groups(String text) {
        roster.addTeams(table(text, Roster.TEAMS), new UnknownNamePolicy(warnings::add));
        return this;
    }

    public TestCourse logins(String text) {
        roster.logins().add(table(text, Logins.LAYOUT), new UnknownNamePolicy(warnings::add));
        return this;
    }

    public TestCourse handIn(String... files) throws IOException {
        Path handedIn = Files.createDirectory(folder.resolve("in"));
        for (String file : files) {
            Path path = handedIn.resolve(file);
            Files.createDirectories(path.getParent());
            Files.createFile(path);
        }
        download = SubmissionDownload.in(handedIn, Optional.of(roster));
        importFile = new ImportFile(table, column, "swim", ExportRecord.read(folder.resolve("out")), overwrite);
        owners = new SubmissionAuthors(roster, download.submissions(), download, Origins.UNKNOWN);
        adjustments = new Adjustments(owners);
        return this;
    }

    void requireSameAssignment() {
        roster.requireSameAssignment("sheet.csv", download.submissions(), book().ledger()::ownersOf);
    }

    /** Where the reports of the first submission belong. */
    String folder() {
        return download.submissions().get(0).folder();
    }

    public TestCourse late(String text) {
        adjustments.addLateDays(table(text, Adjustments.LATE), new UnknownNamePolicy(warnings::add));
        return this;
    }

    public TestCourse adjust(String text) {
        adjustments.add(
                table(text, Adjustments.layout(CourseTerms.NONE)),
                CourseTerms.NONE,
                List.of(),
                new UnknownNamePolicy(warnings::add));
        return this;
    }

    TestCourse lateFromRoster() {
        lateFromRoster = true;
        return this;
    }

    /** The reading has found that about the first learner. */
    public TestCourse noticed(Notice notice) {
        noticesOfFirst.add(notice);
        return this;
    }

    /** The first call closes the ledger, so all tables must come before it. */
    public Gradebook book() {
        if (book == null) {
            Ledger ledger = Schemes.ledger(owners, adjustments, Schemes.plain(MarkingScheme.Work.CODE), lateFromRoster);
            ledger.learners()
                    .compute(
                            roster.learners().getFirst(),
                            (_, facts) -> new LearnerFacts(
                                    facts.author(),
                                    facts.sources(),
                                    facts.absence(),
                                    facts.wroteIn(),
                                    facts.uncollected(),
                                    Stream.concat(facts.notices().stream(), noticesOfFirst.stream())
                                            .toList()));
            book = new Gradebook(ledger, Optional.of(importFile));
        }
        return book;
    }

    /** The rows of the authors of the first submission, counted from 0. */
    public List<Integer> authors() {
        return book().ledger().ownersOf(download.submissions().get(0).name()).stream()
                .map(Learner::row)
                .toList();
    }

    /** The lines of the file that goes to the platform. */
    public List<String> imported() throws IOException {
        return Files.readAllLines(uploadIn(graded()));
    }

    static Path uploadIn(Path out) {
        List<Path> files = Stream.of(MarkExport.IMPORT, "moodle/marks.csv", "canvas/marks.csv")
                .map(out::resolve)
                .filter(Files::exists)
                .toList();
        assertThat(files).hasSize(1);
        return files.get(0);
    }

    public String summary() {
        Path out = graded();
        return book().export().summary(out);
    }

    /** The folder with the results. */
    public Path graded() {
        download.submissions()
                .forEach(one -> book().enter(one.name(), MarkingScheme.Work.CODE, Score.of(new Points(875), remark)));
        book().export().write(new RecordedFolder(folder.resolve("out"), new Backups()));
        return folder.resolve("out");
    }

    private Table table(String text, TableLayout layout) {
        try {
            return Table.read(Files.writeString(folder.resolve("sheet.csv"), text, charset), layout, warning -> {});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
