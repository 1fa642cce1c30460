package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.owntests.TestResults;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.gradebook.decision.LostPoints;
import gossipkit.grading.gradebook.export.MarkSheet;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.instructor.batch.BatchOrder;
import gossipkit.grading.instructor.cohort.LearnerTable;
import gossipkit.grading.report.html.Page;
import gossipkit.grading.report.html.Templates;
import gossipkit.grading.report.owntests.OwnTestsReport;
import gossipkit.grading.report.owntests.OwnTestsText;
import gossipkit.grading.report.text.NotGraded;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cohort report of {@code kit batch --tests}: each submission's score, and how many killed each mutant.
 *
 * @param rows sorted by name
 */
public record TestsClassReport(BatchOrder order, List<Row> rows, MarkSheet marks) {

    /** The table of mutants. */
    public static final String FOUND = "found.csv";

    /** A submission gets a notice if at least this many of its test cases fail on the reference. */
    private static final int MANY_FAILING = 3;

    public record Row(String name, String folder, OwnTestsReport report) {

        /** The score, or an empty string if there is none: an empty cell is not a zero. */
        public String score() {
            return report.verdict().hasScore() ? report.score().toString() : "";
        }

        /** The score, and how many mutants are killed, how many tests there are, and how many of them are wrong. */
        List<String> figures() {
            if (report.verdict() != Verdict.GRADED) {
                return List.of(score(), "", "", "");
            }
            return Stream.of(score(), report.killed(), report.tests().size(), report.wrong())
                    .map(String::valueOf)
                    .toList();
        }

        /** Why the submission was not graded; empty if it was. */
        public String reason() {
            return report.verdict() == Verdict.GRADED ? "" : OwnTestsText.result(report);
        }

        /** How many test cases fail on the reference. Each case of a parameterised test counts. */
        public long failing() {
            return report.results().ofLab().tests().stream()
                    .flatMap(test -> test.faults().stream())
                    .filter(fault ->
                            fault.outcome() == Outcome.FAILED && fault.on().equals(Implementations.REFERENCE))
                    .count();
        }

        /** Notices on points that the tests may have lost by accident, for the instructor to look into. */
        List<LostPoints> losses() {
            List<LostPoints> losses = new ArrayList<>();
            if (failing() >= MANY_FAILING || report.disputed() > 0) {
                losses.add(new LostPoints(
                        Notice.Kind.WRONG_TESTS,
                        "the tests may be guesses, or misread a rule (failing tests and rows: " + failing()
                                + "; mutants not counted: " + report.disputed() + ")"));
            }
            if (report.score().equals(OwnTestsReport.MAX)) {
                return losses;
            }
            TestResults results = report.results().ofLab();
            if (report.verdict() == Verdict.FORBIDDEN
                    || results.leftOut().stream().anyMatch(code -> code.cause() == Verdict.FORBIDDEN)) {
                losses.add(new LostPoints(
                        Notice.Kind.FORBIDDEN, "forbidden code in the tests was left out, which may have cost points"));
            }
            if (results.leftOut().stream()
                    .anyMatch(code -> code.cause() == Verdict.NOT_FOUND
                            || code.cause() == Verdict.NOT_COMPILED
                                    && code.test().isPresent())) {
                losses.add(
                        new LostPoints(Notice.Kind.NOT_RUN, "not all tests were graded, which may have cost points"));
            }
            if (results.tests().stream()
                    .flatMap(test -> test.faults().stream())
                    .anyMatch(fault -> fault.outcome() == Outcome.TIMED_OUT)) {
                losses.add(new LostPoints(
                        Notice.Kind.LIMIT, "a limit stopped a test on correct code, which may have cost points"));
            }
            return losses;
        }

        /** The link to the submission's report, relative to the cohort report. */
        public String link() {
            return "reports/" + folder.replace(" ", "%20") + "/tests.html";
        }
    }

    /** One mutant, and how many submissions kill it ({@code finders}). */
    public record Found(KnownMutant mutant, Points points, int finders) {}

    /** The mutants, those that the fewest submissions kill first. None if no submission was graded. */
    public List<Found> mutants() {
        Map<KnownMutant, Found> found = new LinkedHashMap<>();
        rows.stream()
                .flatMap(row -> row.report().mutants().stream())
                .forEach(score -> found.merge(
                        score.mutant(),
                        new Found(score.mutant(), score.points(), score.isKilled() ? 1 : 0),
                        (sum, one) -> new Found(sum.mutant(), sum.points(), sum.finders() + one.finders())));
        return found.values().stream()
                .sorted(Comparator.comparingInt(Found::finders))
                .toList();
    }

    public long count(Verdict verdict) {
        return rows.stream().filter(row -> row.report().verdict() == verdict).count();
    }

    /** An anonymous page numbers the rows by score, since alphabetical order would reveal names. */
    private List<Row> shown() {
        return order.anonymous()
                ? rows.stream()
                        .sorted(Comparator.comparing((Row row) -> row.report().score())
                                .reversed())
                        .toList()
                : rows;
    }

    /** The marks and the notices, with numbers for names if the page is anonymous. */
    public MarkSheet shownMarks() {
        return order.anonymous() ? marks.anonymous(shownNames()) : marks;
    }

    /** What the page calls each submission, by its printable name. */
    private Map<String, String> shownNames() {
        Map<String, String> names = new HashMap<>();
        List<Row> shown = shown();
        String number = "Submission %0" + Integer.toString(shown.size()).length() + "d";
        for (int index = 0; index < shown.size(); index++) {
            String name = Harmless.name(shown.get(index).name());
            names.put(name, order.anonymous() ? String.format(Locale.ROOT, number, index + 1) : name);
        }
        return names;
    }

    public LearnerTable table() {
        Map<String, String> names = shownNames();
        Map<String, LearnerTable.Work> submissions = new HashMap<>();
        for (Row row : rows) {
            String name = names.get(Harmless.name(row.name()));
            Optional<String> link = order.anonymous() ? Optional.empty() : Optional.of(row.link());
            submissions.put(
                    name,
                    new LearnerTable.Work(
                            name,
                            link,
                            NotGraded.title(row.report().verdict()),
                            row.figures(),
                            List.of(),
                            List.of(),
                            Optional.empty()));
        }
        return new LearnerTable(shownMarks(), List.of("Score", "Mutants killed", "Tests", "Wrong tests"), submissions);
    }

    /** The link to each submission's report, by its printable name; empty if the page is anonymous. */
    public Map<String, String> links() {
        Map<String, String> links = new HashMap<>();
        if (!order.anonymous()) {
            rows.forEach(row -> links.put(Harmless.name(row.name()), row.link()));
        }
        return links;
    }

    public Page page() {
        return Page.of("Own tests of the lab " + order.lab())
                .withStyle("sortable.css", "classreport.css")
                .withScript("sortable.js", "learners.js");
    }

    void write(RecordedFolder out) {
        out.write(
                "grades.csv",
                CsvLine.of("name", "score", "killed", "tests", "wrong", "verdict", "folder", "reason")
                        + rows.stream().map(TestsClassReport::line).collect(Collectors.joining()));
        out.write(
                FOUND,
                CsvLine.of("mutant", "rule", "points", "found by", "title")
                        + mutants().stream().map(TestsClassReport::line).collect(Collectors.joining()));
        out.write("class.html", Templates.fill("classreport/tests.jte", this));
    }

    private static String line(Row row) {
        List<String> cells = new ArrayList<>(List.of(CsvLine.text(row.name())));
        cells.addAll(row.figures());
        cells.addAll(List.of(row.report().verdict().toString(), row.folder(), CsvLine.text(row.reason())));
        return CsvLine.of(cells);
    }

    private static String line(Found found) {
        KnownMutant mutant = found.mutant();
        return CsvLine.of(mutant.id(), mutant.rule(), found.points(), found.finders(), CsvLine.text(mutant.title()));
    }
}
