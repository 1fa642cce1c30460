package gossipkit.grading.report.platform;

import gossipkit.grading.core.output.EarlierOutput;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.html.ReportPage;
import gossipkit.grading.report.text.Feedback;
import gossipkit.grading.report.text.JsonReport;
import gossipkit.grading.report.text.ReplayCommands;
import gossipkit.grading.report.text.ReportMark;
import gossipkit.grading.report.text.TextReport;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All files that are written for one grade. A new form of report is one more line here. */
public final class ReportFiles {

    private ReportFiles() {}

    /**
     * The content of each file by its name. The result in those for platforms is the {@link ReportMark}.
     *
     * @param report what to tell
     * @param subject the subject as a learner names it in a handout
     * @param hintSteps how many of a check's hints to show; {@code report.json} has the first, whatever this is
     */
    public static Map<String, String> of(GradeReport report, String subject, int hintSteps) {
        return of(report, subject, hintSteps, new Feedback(List.of()));
    }

    /** The same, with that feedback at the top of the three files that people read. Its comments are in all files. */
    public static Map<String, String> of(GradeReport report, String subject, int hintSteps, Feedback feedback) {
        return of(report, ReplayCommands.inHandout(subject), hintSteps, feedback, ReportMark.points(report));
    }

    /** The files with that mark as the result for platforms, which get none if it is empty. The feedback says why. */
    public static Map<String, String> of(
            GradeReport report, ReplayCommands commands, int hintSteps, Feedback feedback, Optional<Points> mark) {
        Feedback account = mark.equals(ReportMark.points(report))
                ? new Feedback(List.of()).withComments(feedback.comments())
                : feedback;
        String text = feedback.text();
        Map<String, String> files = new LinkedHashMap<>();
        files.put("report.json", JsonReport.of(report, feedback.comments()));
        files.put("report.txt", text + TextReport.inFile(report, commands, hintSteps));
        files.put("report.html", new ReportPage(report, commands, hintSteps, feedback).html());
        files.put("report.md", markdown(report, commands, hintSteps, feedback));
        files.put("junit.xml", JunitReport.of(report, commands, hintSteps, feedback.comments()));
        files.put("gradescope.json", GradescopeReport.of(report, commands, hintSteps, mark, account.all()));
        files.put("classroom.json", ClassroomReport.of(report, commands, hintSteps, mark, account));
        return Collections.unmodifiableMap(files);
    }

    /** The text of {@code report.md}. */
    public static String markdown(GradeReport report, ReplayCommands commands, int hintSteps, Feedback feedback) {
        String head = feedback.text().isEmpty() ? "" : MarkdownReport.fenced(feedback.text()) + "\n";
        return head + MarkdownReport.of(report, commands, hintSteps);
    }

    /**
     * Writes the reports of a command that grades one submission, the text of each by its name.
     *
     * @throws UsageError if one of the names is taken by somebody else's file; then nothing is written
     */
    public static void write(RecordedFolder folder, Map<String, String> files) {
        EarlierOutput.claim(folder, List.of("report.json", "tests.json"), files.keySet());
        folder.write(files);
    }

    /**
     * The files of {@code kit grade}, which show {@link GradeReport#forUpload} and say what the course's final mark
     * counts beside this score. Programs read the verdict in JSON and XML, so these keep the original.
     */
    public static Map<String, String> ofGrade(GradeReport report, ReplayCommands commands, int hintSteps) {
        Feedback feedback = new Feedback(new MarkCoverage(report.lab().terms(), false, false).omissions());
        GradeReport upload = report.forUpload();
        Map<String, String> files =
                new LinkedHashMap<>(of(upload, commands, hintSteps, feedback, ReportMark.points(upload)));
        files.put("report.json", JsonReport.of(report));
        files.put("junit.xml", JunitReport.of(report, commands, hintSteps, List.of()));
        return Collections.unmodifiableMap(files);
    }
}
