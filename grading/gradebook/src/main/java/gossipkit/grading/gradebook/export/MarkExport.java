package gossipkit.grading.gradebook.export;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.gradebook.decision.Decision;
import gossipkit.grading.gradebook.decision.Grades;
import gossipkit.grading.gradebook.ledger.Ledger;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Policy;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.MarkColumn;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.report.marking.Mark;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The decisions of a batch, compared with what the roster has. */
public final class MarkExport {

    /** The file with a line for each learner. */
    public static final String MARKS = "final.csv";

    /** The roster with the marks. Moodle and Canvas get a {@link PlatformUpload} in its place. */
    public static final String IMPORT = "gradebook.csv";

    /** The paths of all files to upload. Each run deletes them, and writes those of its platform. */
    public static final List<String> UPLOADS =
            List.of(IMPORT, MoodleUpload.MARKS, MoodleUpload.FEEDBACK, CanvasUpload.MARKS);

    private static final int NAMES_MAX = 5;

    private final Roster roster;
    private final Policy policy;
    private final Optional<ImportFile> importFile;
    private final List<LearnerResult> results;
    private final List<ListedNotice> ofCohort;
    private final List<Stranger> strangers = new ArrayList<>();

    /** A submission that fits nobody. */
    private record Stranger(Problem problem, Notice doubt) {

        ListedNotice listed() {
            return ListedNotice.ofUnmatched(problem.name(), doubt.withText(problem.reason()));
        }

        String remark() {
            return CsvLine.texts(List.of(problem.reason(), doubt.rule().citation()));
        }
    }

    /** @param importFile empty if no marks are exported */
    public MarkExport(
            Ledger ledger,
            Map<Learner, Decision> decisions,
            Grades grades,
            Optional<ImportFile> importFile,
            List<Notice> cohortNotices) {
        this.roster = ledger.roster();
        this.policy = ledger.policy();
        this.importFile = importFile;
        Optional<CanvasNotices> canvas = importFile.map(file -> new CanvasNotices(file, ledger, decisions));
        results = roster.learners().stream()
                .map(learner -> LearnerResult.of(learner, decisions.get(learner), importFile)
                        .with(canvas.map(notices -> notices.of(learner)).orElse(List.of())))
                .toList();
        ofCohort = cohortNotices.stream().map(ListedNotice::ofCohort).toList();
        ledger.unowned().forEach((name, doubt) -> {
            Problem problem = new Problem(
                    name,
                    doubt.text()
                            + grades.whyWithheld(name).map("; also "::concat).orElse(""));
            strangers.add(new Stranger(problem, doubt));
        });
    }

    /** The submissions that fit nobody, and then the learners whose mark is not written. */
    public List<Problem> problems() {
        Stream<Problem> learners =
                results.stream().filter(result -> !result.isWritten()).map(result -> result.problemIn(roster));
        return Stream.concat(strangers.stream().map(Stranger::problem), learners)
                .toList();
    }

    /** What the class report shows of the marks. */
    public MarkSheet sheet() {
        MarkSheet.Upload upload = upload().map(
                        files -> files instanceof MoodleUpload ? MarkSheet.Upload.MOODLE : MarkSheet.Upload.CANVAS)
                .orElse(importFile.isPresent() ? MarkSheet.Upload.GRADEBOOK : MarkSheet.Upload.NONE);
        Optional<MarkColumn> column = importFile.map(ImportFile::column);
        MarkRows maker = new MarkRows(roster, policy.scheme(), column);
        List<MarkRow> rows = new ArrayList<>(results.stream().map(maker::of).toList());
        strangers.forEach(one -> rows.add(maker.ofUnmatched(one.problem().name(), one.remark())));
        return new MarkSheet(
                problems(), notices(), rows, column.map(MarkScale::of).orElse(MarkScale.PERCENT), upload);
    }

    private List<ListedNotice> notices() {
        List<ListedNotice> all = new ArrayList<>(ofCohort);
        strangers.forEach(one -> all.add(one.listed()));
        results.forEach(result -> all.addAll(result.listed(roster)));
        List<ListedNotice> foreign = all.stream()
                .filter(one -> one.kind() == Notice.Kind.NO_MARK && one.notice().rule() == Rule.FOREIGN_CODE)
                .toList();
        if (foreign.size() > 1) {
            all.removeAll(new HashSet<>(foreign));
            all.addFirst(oneFor(foreign));
        }
        all.sort(Comparator.comparing(ListedNotice::kind));
        return all;
    }

    /** A published solution reaches many learners at once, and one answer settles them all. */
    private static ListedNotice oneFor(List<ListedNotice> foreign) {
        String names =
                foreign.stream().limit(NAMES_MAX).map(ListedNotice::whoText).collect(Collectors.joining("; "))
                        + (foreign.size() > NAMES_MAX
                                ? "; and " + (foreign.size() - NAMES_MAX) + " more in " + MARKS
                                : "");
        String text = "their code was committed by somebody else, perhaps by you (" + names + ")";
        Notice first = foreign.getFirst().notice();
        return new ListedNotice(
                Optional.of(foreign.size() + " learners"),
                foreign.stream()
                        .flatMap(one -> one.submissions().stream())
                        .distinct()
                        .toList(),
                Optional.empty(),
                Notice.noMark(first.rule(), text, first.remedy()));
    }

    /** The marks and what they were computed from, for the next run to compare. */
    public List<RecordedMark> recordedMarks(ScoreInputs inputs) {
        return results.stream()
                .map(result -> RecordedMark.of(
                        roster,
                        result,
                        MarkFactor.of(policy, result.decision()),
                        result.submissions().size() == 1
                                ? inputs.of(result.submissions().getFirst().name())
                                : Map.of()))
                .toList();
    }

    /** @param out has the learners' reports already, if there are any */
    public void write(RecordedFolder out) {
        StringBuilder table =
                new StringBuilder(CsvLine.of("learner", "submission", "score", "final", "passed", "remark"));
        Map<Learner, Mark> written = new LinkedHashMap<>();
        for (LearnerResult result : results) {
            result.writtenMark().ifPresent(mark -> written.put(result.learner(), mark));
            table.append(
                    result.csvLine(ofCohort.stream().map(ListedNotice::notice).toList()));
        }
        for (Stranger one : strangers) {
            table.append(CsvLine.of("", CsvLine.text(one.problem().name()), "", "", "", one.remark()));
        }
        // In this order, a batch that is killed leaves no file to upload that is outdated or not in the record.
        UPLOADS.forEach(out::delete);
        importFile.ifPresent(file -> file.recordWith(written).write(out));
        out.write(MARKS, table.toString());
        upload().ifPresentOrElse(
                        upload -> upload.write(out),
                        () -> importFile.ifPresent(file -> out.write(IMPORT, target -> file.write(target, written))));
    }

    /** The total, the notices, and what to open and upload in that folder, in lines for the screen. */
    public String summary(Path out) {
        Optional<String> steps = upload().map(upload -> upload.steps(out));
        return new MarksSummary(roster, policy.scheme(), importFile.map(ImportFile::column), results, sheet(), steps)
                .text(out);
    }

    private Optional<PlatformUpload> upload() {
        return importFile.flatMap(
                file -> PlatformUpload.of(file, results, policy.scheme().reports()));
    }
}
