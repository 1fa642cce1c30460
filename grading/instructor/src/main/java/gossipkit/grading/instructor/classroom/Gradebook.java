package gossipkit.grading.instructor.classroom;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.result.Feedback;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.Submission;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The marks of a class. It never guesses whose a submission is: what is unclear gets no mark, and is listed. */
public final class Gradebook {

    /** The file with a line for each learner. */
    public static final String MARKS = "final.csv";

    /** The file for the platform. */
    public static final String IMPORT = "gradebook.csv";

    static final String NOTHING = "handed in nothing";

    private static final int NAMES_MAX = 5;

    /** A larger group hardly hands in one solution. */
    private static final int TEAM_SIZE_MAX = 8;

    private final Roster roster;
    private final Optional<ImportFile> importFile;
    private final int passMark;
    private final Adjustments adjustments;
    private final Map<String, Match> matches = new LinkedHashMap<>();
    private final Map<Learner, List<String>> handedIn = new HashMap<>();
    private final Map<Learner, List<String>> perhapsHandedIn = new HashMap<>();
    private final Map<Learner, Mark> marks = new ConcurrentHashMap<>();
    private final Map<String, String> withheld = new ConcurrentHashMap<>();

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
        this.adjustments =
                new Adjustments(table -> new NamedRows(roster, table, name -> Optional.ofNullable(matches.get(name))));
        Authorship authorship = new Authorship(roster, submissions);
        for (Submission submission : submissions) {
            Match match = authorship.of(submission);
            matches.put(submission.name(), match);
            for (Learner learner : match.learners()) {
                (match.isSure() ? handedIn : perhapsHandedIn)
                        .computeIfAbsent(learner, first -> new ArrayList<>())
                        .add(submission.name());
            }
        }
    }

    /** Late days and other changes. They must all be added before the first mark is entered. */
    public Adjustments adjustments() {
        return adjustments;
    }

    /** Whose submission that is: one learner's or a team's. Empty if that is not clear. */
    public List<Learner> authorsOf(String submission) {
        return Optional.ofNullable(matches.get(submission))
                .filter(Match::isSure)
                .map(Match::learners)
                .orElse(List.of());
    }

    /** Those for its report. A team shares one report, which shows them only if they are the same for all members. */
    public List<Feedback.Adjustment> adjustmentsOf(String submission) {
        List<List<Feedback.Adjustment>> different =
                authorsOf(submission).stream().map(adjustments::of).distinct().toList();
        return different.size() == 1 ? different.get(0) : List.of();
    }

    /**
     * Enters the mark of a submission for each of its authors, from any thread.
     *
     * @param mark gives the mark after an author's adjustments
     */
    public void enter(String submission, Function<Feedback, Mark> mark) {
        authorsOf(submission).forEach(author -> marks.put(author, mark.apply(feedbackFor(author))));
    }

    /** Notes why a submission has no score, from any thread. */
    public void withhold(String submission, String reason) {
        withheld.put(submission, reason);
    }

    private Feedback feedbackFor(Learner learner) {
        return new Feedback(adjustments.of(learner), List.of());
    }

    /** The submissions that fit nobody, and then the learners whose mark is not written. */
    public List<Problem> problems() {
        Stream<Problem> learners =
                results().stream().filter(result -> !result.isWritten()).map(result -> result.problemIn(roster));
        return Stream.concat(strangers().stream(), learners).toList();
    }

    /** What the class report shows of the marks. */
    public MarkSheet sheet() {
        List<Problem> zeros = new ArrayList<>();
        Map<String, List<MarkSheet.Author>> authors = new HashMap<>();
        for (LearnerResult result : results()) {
            String name = Harmless.line(roster.labelOf(result.learner()), Harmless.CHARS_MAX);
            Optional<Points> points = result.writtenMark().map(Mark::points);
            if (points.equals(Optional.of(Points.ZERO))) {
                zeros.add(new Problem(name, result.remark()));
            }
            for (String submission : result.submissions()) {
                authors.computeIfAbsent(Entry.printable(submission), first -> new ArrayList<>())
                        .add(new MarkSheet.Author(name, points));
            }
        }
        return new MarkSheet(problems(), zeros, roster.format().isPresent() ? authors : Map.of());
    }

    private List<Problem> strangers() {
        List<Problem> strangers = new ArrayList<>();
        matches.forEach((name, match) -> match.doubt()
                .map(doubt -> withheld.containsKey(name) ? doubt + "; also " + withheld.get(name) : doubt)
                .ifPresent(reason -> strangers.add(new Problem(name, reason))));
        return strangers;
    }

    private List<LearnerResult> results() {
        return roster.learners().stream().map(this::resultOf).toList();
    }

    private LearnerResult resultOf(Learner learner) {
        Optional<Mark> mark = markOf(learner);
        Optional<String> problem = mark.isEmpty()
                ? Optional.of(whyNoMark(learner))
                : importFile.flatMap(file -> file.conflict(learner, mark.get()));
        return new LearnerResult(learner, submissionsOf(learner), mark, problem);
    }

    private List<String> submissionsOf(Learner learner) {
        return handedIn.getOrDefault(learner, List.of());
    }

    private Optional<Mark> markOf(Learner learner) {
        List<String> own = submissionsOf(learner);
        if (own.isEmpty() && adjustments.givesPointsTo(learner) && !perhapsHandedIn.containsKey(learner)) {
            return Optional.of(Mark.of(Points.ZERO, NOTHING, feedbackFor(learner), passMark));
        }
        return own.size() == 1 ? Optional.ofNullable(marks.get(learner)) : Optional.empty();
    }

    private String whyNoMark(Learner learner) {
        List<String> own = submissionsOf(learner);
        if (own.size() > 1) {
            return "has several submissions, keep one: " + some(own);
        }
        if (own.size() == 1) {
            return withheld.getOrDefault(own.get(0), "the submission could not be marked");
        }
        if (perhapsHandedIn.containsKey(learner)) {
            return "no submission is clearly theirs: see " + some(perhapsHandedIn.get(learner));
        }
        return NOTHING + (adjustments.of(learner).isEmpty() ? "" : ", but has late days") + teamHint(learner);
    }

    /** A group may be a tutorial, so a file with one member's name is never the others' too. */
    private String teamHint(Learner learner) {
        Optional<Teams.Team> team = roster.teams().of(learner).filter(found -> found.size() <= TEAM_SIZE_MAX);
        List<String> ofMembers = team.stream()
                .flatMap(found -> found.members().stream())
                .flatMap(member -> submissionsOf(member).stream())
                .toList();
        return ofMembers.size() == 1
                ? "; if " + ofMembers.get(0) + " is the work of the whole team, rename it to "
                        + team.orElseThrow().name()
                : "";
    }

    private static String some(List<String> names) {
        return names.stream().limit(NAMES_MAX).collect(Collectors.joining(", "))
                + (names.size() > NAMES_MAX ? " and " + (names.size() - NAMES_MAX) + " more" : "");
    }

    /** Writes {@link #MARKS}, and with a roster {@link #IMPORT}; one of an earlier run would have outdated marks. */
    public void write(OutputFolder out) {
        StringBuilder table =
                new StringBuilder(CsvLine.of("learner", "submission", "score", "final", "passed", "remark"));
        Map<Learner, Mark> written = new HashMap<>();
        for (LearnerResult result : results()) {
            if (result.isWritten()) {
                written.put(result.learner(), result.mark().orElseThrow());
            }
            table.append(line(
                    result.learner().name(), String.join("; ", result.submissions()), result.mark(), result.remark()));
        }
        strangers().forEach(one -> table.append(line("", one.name(), Optional.empty(), one.reason())));
        out.write(MARKS, table.toString());
        importFile.ifPresentOrElse(file -> out.write(IMPORT, file.text(written)), () -> out.delete(IMPORT));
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

    /** Where the files in that folder are, what is left to do, and the totals, in lines for the screen. */
    public String summary(Path out) {
        return new MarksSummary(roster, importFile.map(ImportFile::column), results(), strangers()).text(out);
    }
}
