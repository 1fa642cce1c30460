package gossipkit.grading.instructor.cli;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.TaskPoints;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.gradebook.export.ScoreInputs.Input;
import gossipkit.grading.instructor.batch.BatchOrder;
import gossipkit.grading.instructor.batch.DownloadUnpacker;
import gossipkit.grading.instructor.batch.GradeKey;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import gossipkit.grading.report.marking.Score;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine;

/** A batch with real options and files that grades nothing: each source says what it scores. */
public final class StoredScores {

    /** Code with this word does not compile, and scores 0. */
    static final String TYPO = "itn";

    private StoredScores() {}

    /** Code with that score. If the score ends in 5, the code breaks a guarantee. */
    public static String source(int score) {
        return DownloadsTest.source("VersionedRegister", "int score = " + score + ";");
    }

    /** That code with a typo. */
    public static String withTypo(String source) {
        return source.replace("int score", TYPO + " score");
    }

    /** Returns the screen. */
    public static String batch(Lab lab, Path in, Path out, List<String> options) {
        return batch(lab, in, out, options, Instant.EPOCH);
    }

    /** Returns the screen of a batch that runs at that time. */
    public static String batch(Lab lab, Path in, Path out, List<String> options, Instant now) {
        StringBuilder screen = new StringBuilder();
        BatchOrder order =
                new BatchOrder(lab, in, new RecordedFolder(out, new Backups()), Seed.of(1), "process", 0, false, false);
        CourseOptions given = CommandLine.populateCommand(new CourseOptions(), options.toArray(String[]::new));
        KeptOptions kept = given.terms(
                order.results(), lab, Work.CODE, notice -> screen.append(notice).append('\n'));
        try (DownloadUnpacker unpacked = new DownloadUnpacker()) {
            GradebookOptions.Opened opened =
                    given.open(KitFolder.find(), order, Work.CODE, kept, unpacked.folderOf(in), unpacked, now);
            opened.keep();
            Consumer<List<Submission>> grader = commits -> commits.forEach(commit -> {
                screen.append("graded: ").append(commit.name()).append('\n');
                enter(commit, lab, opened.gradebook());
            });
            for (Submission one : opened.gradebook().choose(grader)) {
                OutputFolder.writeFile(
                        out.resolve("reports").resolve(one.folder()).resolve("report.html"), "");
                enter(one, lab, opened.gradebook());
            }
            opened.evidence().forEach(line -> screen.append(line).append('\n'));
            opened.gradebook().export().write(order.results());
            screen.append(opened.gradebook().export().summary(out));
            opened.showChanges(screen::append);
        }
        return screen.toString();
    }

    private static void enter(Submission one, Lab lab, Gradebook book) {
        try {
            SubjectSources sources = one.read(lab);
            String code = String.join("", sources.files().values());
            if (code.contains(TYPO)) {
                book.enter(
                        one.name(),
                        Work.CODE,
                        Score.of(Points.ZERO, "no compile").withCompiles(false));
                return;
            }
            int score = code.contains("TODO") ? 0 : Integer.parseInt(code.replaceAll("\\D", ""));
            Optional<String> obstacle = Optional.of("it breaks a guarantee").filter(any -> score % 10 == 5);
            book.inputs().add(one.name(), Input.CODE, GradeKey.hash(sources));
            book.enter(
                    one.name(),
                    Work.CODE,
                    new Score(Points.of(score), TaskPoints.ALL, "read", "read", obstacle, true, true, false));
        } catch (Ungradable why) {
            book.withhold(one.name(), why.reason());
        }
    }
}
