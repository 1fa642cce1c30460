package gossipkit.grading.gradebook;

import gossipkit.grading.Harmless;
import gossipkit.grading.report.CsvLine;
import gossipkit.grading.report.Feedback;
import gossipkit.grading.report.OutputFolder;
import gossipkit.grading.report.Points;
import gossipkit.grading.subject.Submission;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The marks of a class. It never guesses whose a submission is: what is unclear gets no mark, and is listed. */
public final class Gradebook {

    /** The file with a line for each learner. */
    public static final String MARKS = "final.csv";

    /** The file for the platform. */
    public static final String IMPORT = "gradebook.csv";

    private static final String NOTHING = "handed in nothing";

    private final Roster roster;
    private final Optional<ImportFile> importFile;
    private final int passMark;
    private final Map<Learner, List<String>> handedIn = new LinkedHashMap<>();
    private final Map<String, Learner> authors = new HashMap<>();
    private final List<Problem> strangers = new ArrayList<>();
    private final Map<Learner, List<Feedback.Adjustment>> adjustments = new HashMap<>();
    private final Map<String, Mark> marks = new ConcurrentHashMap<>();

    /**
     * Something that a person has to look at.
     *
     * @param name of a learner or a submission
     * @param reason in a line
     */
    public record Problem(String name, String reason) {
        /** Makes the text safe to print. */
        public Problem {
            name = Harmless.line(name, Harmless.CHARS_MAX);
            reason = Harmless.line(reason, Harmless.CHARS_MAX);
        }

        @Override
        public String toString() {
            return name + ": " + reason;
        }
    }

    /** @param passMark in points of 100 */
    public Gradebook(Roster roster, Optional<ImportFile> importFile, List<Submission> submissions, int passMark) {
        this.roster = roster;
        this.importFile = importFile;
        this.passMark = passMark;
        roster.learners().forEach(learner -> handedIn.put(learner, new ArrayList<>()));
        for (Submission submission : submissions) {
            List<Learner> fitting = roster.authorsOf(submission);
            if (fitting.size() == 1) {
                authors.put(submission.name(), fitting.get(0));
                handedIn.get(fitting.get(0)).add(submission.name());
            } else {
                strangers.add(stranger(submission.name(), fitting.size()));
            }
        }
    }

    private static Problem stranger(String submission, int fits) {
        return new Problem(
                submission,
                "fits " + (fits == 0 ? "nobody" : fits + " learners")
                        + " on the roster: rename it to an id or e-mail address");
    }

    /** Whose submission that is, if it is clear. */
    public Optional<Learner> authorOf(String submission) {
        return Optional.ofNullable(authors.get(submission));
    }

    /**
     * Takes points off for late days.
     *
     * @param late with the columns name and days
     * @throws UsageError if a row is wrong
     */
    public void subtract(Sheet late, BigDecimal pointsPerDay) {
        Set<Learner> seen = new HashSet<>();
        for (Sheet.Row row : late.select("name", "days")) {
            BigDecimal days = row.number(1).stripTrailingZeros();
            if (days.signum() < 0) {
                throw row.wrong(1, "is negative: write how many days late the submission was");
            }
            if (!seen.add(roster.namedIn(row))) {
                throw row.wrong(0, "has late days in an earlier line too: keep one of them");
            }
            if (days.signum() > 0) {
                adjust(
                        row,
                        days.multiply(pointsPerDay).negate(),
                        days.toPlainString() + (days.equals(BigDecimal.ONE) ? " day late" : " days late"));
            }
        }
    }

    /**
     * Adds points, or takes them off.
     *
     * @param changes with the columns name, points and reason
     * @throws UsageError if a row is wrong
     */
    public void adjust(Sheet changes) {
        for (Sheet.Row row : changes.select("name", "points", "reason")) {
            if (row.cell(2).isEmpty()) {
                throw row.wrong(0, "needs points and a reason: the learner will read it");
            }
            adjust(row, row.number(1), Harmless.line(row.cell(2), Harmless.CHARS_MAX));
        }
    }

    private void adjust(Sheet.Row row, BigDecimal points, String reason) {
        int tenths = points.movePointRight(1).setScale(0, RoundingMode.HALF_UP).intValueExact();
        adjustments
                .computeIfAbsent(roster.namedIn(row), first -> new ArrayList<>())
                .add(new Feedback.Adjustment(new Points(tenths), reason));
    }

    /** Those of its author. */
    public List<Feedback.Adjustment> adjustmentsOf(String submission) {
        return authorOf(submission).map(adjustments::get).orElse(List.of());
    }

    /** Enters the mark of a submission, from any thread. One on which the grader failed gets none. */
    public void enter(String submission, Mark mark) {
        marks.put(submission, mark);
    }

    /** Where submissions and roster do not fit each other. */
    public List<Problem> problems() {
        Stream<Problem> learners = roster.learners().stream()
                .filter(learner ->
                        handedIn.get(learner).size() != 1 && markOf(learner).isEmpty())
                .map(learner -> new Problem(learner.name(), whyNoMark(learner)));
        return Stream.concat(strangers.stream(), learners).toList();
    }

    private String whyNoMark(Learner learner) {
        List<String> own = handedIn.get(learner);
        return switch (own.size()) {
            case 0 -> NOTHING;
            case 1 -> "the submission could not be marked";
            default -> "has several submissions, keep one: " + String.join(", ", own);
        };
    }

    private Optional<Mark> markOf(Learner learner) {
        List<String> own = handedIn.get(learner);
        if (own.isEmpty() && adjustments.containsKey(learner)) {
            return Optional.of(
                    Mark.of(Points.ZERO, NOTHING, new Feedback(adjustments.get(learner), List.of()), passMark));
        }
        return own.size() == 1 ? Optional.ofNullable(marks.get(own.get(0))) : Optional.empty();
    }

    /** Writes {@link #MARKS}, and with a roster {@link #IMPORT}; one of an earlier run would have outdated marks. */
    public void write(OutputFolder out) {
        StringBuilder table =
                new StringBuilder(CsvLine.of("learner", "submission", "score", "final", "passed", "remark"));
        Map<Learner, Mark> marked = new HashMap<>();
        handedIn.forEach((learner, own) -> {
            Optional<Mark> mark = markOf(learner);
            mark.ifPresent(given -> marked.put(learner, given));
            table.append(line(
                    learner.name(),
                    String.join("; ", own),
                    mark,
                    mark.map(Mark::remark).orElse(whyNoMark(learner))));
        });
        strangers.forEach(one -> table.append(line("", one.name(), Optional.empty(), one.reason())));
        out.write(MARKS, table.toString());
        importFile.ifPresentOrElse(file -> out.write(IMPORT, file.text(marked)), () -> out.delete(IMPORT));
    }

    private static String line(String learner, String submission, Optional<Mark> mark, String remark) {
        return CsvLine.of(
                CsvLine.text(learner),
                CsvLine.text(submission),
                mark.<Object>map(Mark::score).orElse(""),
                mark.<Object>map(Mark::points).orElse(""),
                mark.<Object>map(Mark::passed).orElse(""),
                CsvLine.text(remark));
    }

    /** Where the files in that folder are and what is left to do, in lines for the screen. */
    public String summary(Path out) {
        return "marks: " + out.resolve(MARKS) + "\n"
                + (importFile.isPresent() ? "to import into the platform: " + out.resolve(IMPORT) + "\n" : "")
                + problems().stream()
                        .map(problem -> "no mark for " + problem + "\n")
                        .collect(Collectors.joining());
    }
}
