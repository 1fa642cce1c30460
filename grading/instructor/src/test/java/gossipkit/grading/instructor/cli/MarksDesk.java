package gossipkit.grading.instructor.cli;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.gradebook.export.MarkSheet;
import gossipkit.grading.gradebook.export.ScoreInputs.Input;
import gossipkit.grading.instructor.batch.BatchLock;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.marking.Score;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/** Runs the marking of a batch with real options and files, and with given scores in place of grading. */
final class MarksDesk {
    static final String EMMY = "Emmy_7";

    private final Path folder;
    private Lab lab = Labs.of("versions");
    private List<String> account;
    private MarkSheet sheet;
    private Seed seed = Seed.of(1);
    private String code = "";

    MarksDesk(Path folder) {
        this.folder = folder;
        write("in/Emmy_7_assignsubmission_file", "");
    }

    void lab(String id) {
        lab = Labs.of(id);
    }

    void inputs(String sources, long number) {
        code = sources;
        seed = Seed.of(number);
    }

    void course(String settings) {
        lab = CourseLabs.of("versions", settings);
    }

    Path write(String name, String text) {
        OutputFolder.writeFile(folder.resolve(name), text);
        return folder.resolve(name);
    }

    /** Writes one of the kit's records into the results folder, as an earlier batch has left it. */
    void writeRecord(String name, String text) {
        write("out/" + BatchLock.FILE, "");
        write("out/" + name, text);
    }

    /** An option with a table, in which a tilde ends a line. */
    String table(String option, String text) {
        return "--" + option + "=" + write(option + ".csv", text.replace('~', '\n'));
    }

    Path out(String name) {
        return folder.resolve("out").resolve(name);
    }

    List<String> account() {
        return account;
    }

    MarkSheet sheet() {
        return sheet;
    }

    String run(int score, String... options) {
        return run(MarkingScheme.Work.CODE, Score.of(Points.of(score), "scored " + score), options);
    }

    /** Returns the screen. As a part, the tests score 50. */
    String run(MarkingScheme.Work work, Score score, String... options) {
        StringBuilder screen = new StringBuilder();
        Backups backups = new Backups();
        RecordedFolder results = new RecordedFolder(out(""), backups);
        GradebookOptions given = CommandLine.populateCommand(new GradebookOptions(), options);
        GradebookOptions.Opened opened = given.open(
                lab, work, folder.resolve("in"), given.terms(results, lab, work, screen::append), Optional.empty());
        opened.keep();
        write("out/reports/Emmy_7/report.html", "");
        Gradebook book = opened.gradebook();
        book.inputs().gradedBy(lab, seed, "process");
        book.inputs().add(EMMY, Input.CODE, code);
        book.enter(EMMY, MarkingScheme.Work.TESTS, Score.of(Points.of(50), "half"));
        book.enter(EMMY, work, score);
        account = book.accountOf(EMMY).paragraphs();
        sheet = book.export().sheet();
        book.export().write(results);
        opened.showChanges(screen::append);
        return screen + book.export().summary(out("")) + String.join("\n", backups.takeNotices());
    }
}
