package gossipkit.grading.mutation.report;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.output.EarlierOutput;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.importer.suggest.SuggestionResult;
import gossipkit.grading.mutation.SuggestedTests;
import gossipkit.grading.report.platform.Annotations;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where an instructor's reports go, each compared with the one before: an index, a folder for each lab, and at the top
 * the files of one lab once more.
 */
public final class InstructorFolder {

    /** The page that leads to all others. */
    public static final String INDEX = "index.html";

    private static final String SUMMARY = "report.md";

    /** The files that show that an earlier release has written a report. */
    private static final List<String> WITNESSES = List.of(Badge.FILE, History.FILE, "mutation-report.json");

    private static final List<String> FILES_OF_LAB =
            List.of(Badge.FILE, "report.html", SUMMARY, "mutation-report.json", "mutation-report.html", "mutants.json");

    private final RecordedFolder top;
    private final Optional<BaselineFile> committed = BaselineFile.ofCourse();
    private final Map<Lab, History> histories = new LinkedHashMap<>();
    private String summaryHead = "";

    /**
     * @param out made if it is not there
     * @throws gossipkit.grading.core.base.UsageError if it cannot be written to, or a history cannot be read
     */
    public InstructorFolder(Path out, Backups backups) {
        top = new RecordedFolder(OutputFolder.ownerOnly(out).path(), backups);
        Labs.allWhole().forEach(lab -> histories.put(lab, History.in(out.resolve(lab.id()))));
        // Unless it is a copy, the history at the top may have reports of several labs. It does not name them, and
        // two labs can have the same checks, so the lab is guessed only then, and never for one with its own history.
        History atTop = History.in(out);
        if (!histories.containsValue(atTop)) {
            histories.replaceAll((lab, own) -> own.last().isPresent() ? own : atTop.about(lab));
        }
    }

    /** The course's committed baseline. Without that file, the earlier reports in this folder serve as one. */
    Baseline baselineOf(InstructorReport report) {
        if (committed.isPresent()) {
            return committed.get().labs().getOrDefault(report.lab().id(), Baseline.of(List.of()));
        }
        History history = histories.get(report.lab());
        Baseline earlier = Baseline.of(history.reports());
        // A lab gives up its variants by one report without them.
        if (report.pit().variants().isEmpty()
                && history.last().map(Snapshot::variants).isEmpty()) {
            earlier.scores().remove(Baseline.VARIANTS);
        }
        return earlier;
    }

    /** Refuses to go on if the report on those labs would replace or delete somebody else's file. */
    public void requireOwnFiles(List<Lab> labs, boolean withSuggestions) {
        claim(top, List.of(INDEX, SurvivorAnnotations.FILE, CourseFolder.BASELINE), withSuggestions);
        labs.forEach(lab -> claim(folderOf(lab), List.of(), withSuggestions));
    }

    private static void claim(RecordedFolder folder, List<String> more, boolean withSuggestions) {
        EarlierOutput.claim(
                folder,
                WITNESSES,
                Stream.concat(more.stream(), FILES_OF_LAB.stream()).toList());
        if (withSuggestions) {
            SuggestionResult.requireOwnFiles(folder.folder(SuggestedTests.FOLDER));
        }
    }

    /** Withdraws the last report's badges and annotations, which would be stale if this command were interrupted. */
    public void begin(List<Lab> labs) {
        labs.forEach(lab -> folderOf(lab).write(Badge.FILE, Badge.incomplete()));
        top.write(Badge.FILE, Badge.incomplete());
        top.delete(SurvivorAnnotations.FILE);
        top.delete(CourseFolder.BASELINE);
    }

    /**
     * Writes what a CI job shows, and the baseline that would accept those reports. Call it before {@link #write}, after
     * which no survivor is new.
     *
     * @param failedGuards a text for each guard that has failed, with its name in the first line
     */
    public void writeForJob(List<InstructorReport> reports, List<String> failedGuards, SourceRepository repository) {
        summaryHead = failedGuards.stream().map(InstructorMarkdown::failedGuard).collect(Collectors.joining());
        String errors = failedGuards.stream()
                .map(text -> Annotations.command("error", Optional.empty(), "mutation score", text))
                .collect(Collectors.joining());
        top.write(SurvivorAnnotations.FILE, errors + SurvivorAnnotations.of(reports, this::baselineOf, repository));
        if (ActiveCourse.folder().isPresent()) {
            BaselineFile next = new BaselineFile(new TreeMap<>());
            committed.ifPresent(file -> next.labs().putAll(file.labs()));
            reports.stream()
                    .filter(report -> report.matrix().hasScore())
                    .forEach(report -> next.labs()
                            .put(report.lab().id(), baselineOf(report).updatedBy(report)));
            top.write(CourseFolder.BASELINE, next.text());
        }
    }

    /**
     * Writes all files, and what the next reports are compared with.
     *
     * @param reports one for each lab; the flagship's goes to the top, or else the first
     * @return the reports with what has changed since the last
     */
    public List<InstructorReport> write(List<InstructorReport> reports) {
        List<InstructorReport> compared = writeWithoutHistory(reports);
        for (InstructorReport report : reports) {
            if (report.matrix().hasScore()) {
                histories.compute(report.lab(), (lab, history) -> history.with(Snapshot.of(report)));
            }
        }
        // Of all labs, because the history at the top is about to be replaced.
        histories.forEach((lab, history) ->
                history.last().ifPresent(last -> folderOf(lab).write(History.FILE, history.text())));
        top.write(History.FILE, histories.get(atTop(compared).lab()).text());
        return compared;
    }

    /** As {@link #write}, but the next reports are compared with the same ones as these. */
    public List<InstructorReport> writeWithoutHistory(List<InstructorReport> reports) {
        List<InstructorReport> compared = compared(reports);
        writePages(compared);
        reports.forEach(report -> folderOf(report.lab()).write(Badge.FILE, Badge.of(report)));
        top.write(Badge.FILE, Badge.of(atTop(reports)));
        return compared;
    }

    /** Writes reports that this command is going to replace. They do not enter the history. */
    public void writePreliminary(List<InstructorReport> reports) {
        writePages(compared(reports));
    }

    /** That score in words, compared with the last complete report in this folder. */
    public List<String> describe(WrittenScore score) {
        return score.lines(histories.get(score.lab()).last());
    }

    /** Replaces the pages that are opened first, so that nobody takes the last report for this one. */
    public void writeEarly(EarlyPage page) {
        String html = page.html();
        Stream.concat(page.findings().keySet().stream().map(this::folderOf), Stream.of(top))
                .forEach(folder -> {
                    folder.write("report.html", html);
                    folder.write(SUMMARY, page.markdown());
                });
        top.write(INDEX, html);
    }

    /** The reports with what has changed since the last. */
    public List<InstructorReport> compared(List<InstructorReport> reports) {
        return reports.stream()
                .map(report -> report.since(histories.get(report.lab()).last()))
                .toList();
    }

    private static InstructorReport atTop(List<InstructorReport> reports) {
        return reports.stream()
                .filter(report -> report.lab().equals(Labs.flagship()))
                .findFirst()
                .orElse(reports.get(0));
    }

    private void writePages(List<InstructorReport> compared) {
        for (InstructorReport report : compared) {
            write(folderOf(report.lab()), report, "../" + INDEX, InstructorMarkdown.of(report));
        }
        InstructorReport main = atTop(compared);
        write(top, main, INDEX, summaryHead + CourseMarkdown.of(compared, main));
        top.write(INDEX, CoursePage.of(compared));
    }

    private RecordedFolder folderOf(Lab lab) {
        return top.folder(lab.id());
    }

    private static void write(RecordedFolder folder, InstructorReport report, String index, String summary) {
        String schema = SchemaJson.of(report);
        folder.write("report.html", InstructorPage.of(report, index));
        folder.write(SUMMARY, summary);
        folder.write("mutation-report.json", schema);
        folder.write("mutation-report.html", ElementsPage.of(report, schema));
        folder.write("mutants.json", MatrixJson.of(report.matrix()));
        report.suggested().ifPresent(tests -> tests.found().write(folder.folder(SuggestedTests.FOLDER)));
    }
}
