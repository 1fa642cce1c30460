package gossipkit.grading.instructor.cohort;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.report.html.Page;
import gossipkit.grading.report.html.Share;
import gossipkit.grading.report.html.Templates;
import gossipkit.grading.report.html.Tone;
import gossipkit.grading.report.text.NotGraded;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the template of {@code class.html} shows.
 *
 * @param report what to tell
 * @param links where the report of each submission lies, by its name; empty if the page is anonymous
 * @param authors the learners' names, by the name of their submission
 */
public record ClassPage(ClassReport report, Map<String, String> links, Map<String, List<String>> authors) {

    private static final int RULES_SHOWN = 10;

    /** The whole page. */
    public static String of(ClassReport report) {
        Map<String, String> links = new HashMap<>();
        report.rows()
                .forEach(row -> link(row.entry())
                        .ifPresent(link -> links.put(row.entry().name(), link)));
        return Templates.fill(
                "classreport/classreport.jte",
                new ClassPage(report, links, report.marks().authors()));
    }

    /** What the layout needs to know. */
    public Page page() {
        return Page.of("Cohort report on " + report.setting().lab() + ", "
                        + report.marks().total())
                .withStyle("sortable.css", "classreport.css")
                .withScript("sortable.js", "learners.js", "comments.js");
    }

    /** The roster's names of the authors of a submission; its own name if they are not known. */
    public String name(String submission) {
        return authors.getOrDefault(submission, List.of(submission)).stream()
                .distinct()
                .collect(Collectors.joining(" + "));
    }

    public LearnerTable table() {
        Map<String, LearnerTable.Work> submissions = new HashMap<>();
        report.rows().forEach(row -> submissions.put(row.entry().name(), workOf(row)));
        return new LearnerTable(
                report.marks(), report.bonusTried() > 0 ? List.of("Score", "Bonus") : List.of("Score"), submissions);
    }

    private LearnerTable.Work workOf(ClassReport.Row row) {
        Entry entry = row.entry();
        Stream<String> near = row.likeness().near().stream().map(mutant -> "nearly " + mutant);
        // A number is no key for a comment: the next batch may give it to another submission.
        Optional<Comments.Field> comment = report.setting().anonymous()
                ? Optional.empty()
                : Optional.of(report.comments().fieldOf(Comments.keyOf(entry.name())));
        return new LearnerTable.Work(
                entry.name(),
                link(entry),
                NotGraded.title(entry.verdict()),
                List.of(entry.scoreText(), entry.bonusText()),
                entry.failed(),
                Stream.concat(row.likeness().exact().stream(), near).toList(),
                comment);
    }

    /** The rules that most fail at. */
    public List<RuleStanding> commonest() {
        return report.rules().stream().limit(RULES_SHOWN).toList();
    }

    /** The others. */
    public List<RuleStanding> lessCommon() {
        return report.rules().stream().skip(RULES_SHOWN).toList();
    }

    /** How many points pass. */
    public int passMark() {
        return report.setting().lab().passMark();
    }

    /** What an item's bar says: by the pass mark, as if it were the whole. */
    public Tone tone(ItemStanding item) {
        BigDecimal reached = new BigDecimal(Share.percent(item.tenths(), item.tenthsMax()));
        return reached.compareTo(BigDecimal.valueOf(passMark())) >= 0 ? Tone.GOOD : Tone.BAD;
    }

    /** A verdict in a few words. */
    public static String title(Verdict verdict) {
        return verdict == Verdict.GRADED ? "graded" : NotGraded.title(verdict);
    }

    /** How much of a whole, in percent. */
    public static String percent(int part, int whole) {
        return Share.percent(part, whole) + " %";
    }

    private static Optional<String> link(Entry entry) {
        return entry.folder().map(folder -> "reports/" + folder.replace(" ", "%20") + "/report.html");
    }
}
