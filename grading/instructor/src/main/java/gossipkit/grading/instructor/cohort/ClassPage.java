package gossipkit.grading.instructor.cohort;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.gradebook.export.MarkSheet;
import gossipkit.grading.report.html.Page;
import gossipkit.grading.report.html.Share;
import gossipkit.grading.report.html.Templates;
import gossipkit.grading.report.html.Tone;
import gossipkit.grading.report.text.NotGraded;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What the template of {@code class.html} shows.
 *
 * @param report what to tell
 * @param links where the report of each submission lies, by its name; empty if the page is anonymous
 */
public record ClassPage(ClassReport report, Map<String, String> links) {

    private static final int RULES_SHOWN = 10;
    private static final String PASSED = "passed";
    private static final String NOT_PASSED = "not passed";

    /** The page. It tells times, so no two batches write the same one. */
    public static String of(ClassReport report) {
        Map<String, String> links = new HashMap<>();
        report.rows()
                .forEach(row -> link(row.entry())
                        .ifPresent(link -> links.put(row.entry().name(), link)));
        return Templates.fill("classreport/classreport.jte", new ClassPage(report, links));
    }

    /** What the layout needs to know. */
    public Page page() {
        return Page.of("Cohort report on " + report.setting().lab() + ", "
                        + report.marks().total())
                .withStyle("sortable.css", "classreport.css")
                .withScript("sortable.js", "submissions.js", "comments.js");
    }

    /** The roster's names of the authors of a submission; its own name if they are not known. */
    public String name(String submission) {
        List<MarkSheet.Author> authors = report.marks().authorsOf(submission);
        return authors.isEmpty()
                ? submission
                : authors.stream().map(MarkSheet.Author::name).distinct().collect(Collectors.joining(" + "));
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

    /** How high the column of a bin is, in percent of the highest. */
    public String height(Scores.Bin bin) {
        return Share.percent(bin.count(), report.scores().highest());
    }

    /** How much of the column of a bin stands for submissions that passed, in percent. */
    public String passedHeight(Scores.Bin bin) {
        return Share.percent(bin.passed(), bin.count());
    }

    /** What an item's bar says: by the pass mark, as if it were the whole. */
    public Tone tone(ItemStanding item) {
        BigDecimal reached = new BigDecimal(Share.percent(item.tenths(), item.tenthsMax()));
        return reached.compareTo(BigDecimal.valueOf(passMark())) >= 0 ? Tone.GOOD : Tone.BAD;
    }

    /** What became of a submission, as a colour. */
    public Tone tone(Entry entry) {
        List<String> verdicts = verdicts(entry);
        return verdicts.equals(List.of(PASSED))
                ? Tone.GOOD
                : entry.counts() && verdicts.equals(List.of(NOT_PASSED)) ? Tone.BAD : Tone.WARN;
    }

    /** What became of a submission, in a few words. */
    public String result(Entry entry) {
        return entry.isGraded() || verdicts(entry).contains(PASSED)
                ? String.join(", ", verdicts(entry))
                : title(entry.verdict());
    }

    /** The verdicts of the authors' final marks, or that of the checks if the authors are unknown. */
    private List<String> verdicts(Entry entry) {
        List<String> verdicts = report.marks().authorsOf(entry.name()).stream()
                .map(author -> author.mark()
                        .map(mark -> mark.passed() ? PASSED : NOT_PASSED)
                        .orElse("no mark"))
                .distinct()
                .toList();
        return verdicts.isEmpty() ? List.of(entry.passed() ? PASSED : NOT_PASSED) : verdicts;
    }

    /** A verdict in a few words. */
    public static String title(Verdict verdict) {
        return verdict == Verdict.GRADED ? "graded" : NotGraded.title(verdict);
    }

    /** How much of a whole, in percent. */
    public static String percent(int part, int whole) {
        return Share.percent(part, whole) + " %";
    }

    /** Where a submission's own report lies, if that is to be told. */
    public static Optional<String> link(Entry entry) {
        return entry.folder().map(folder -> "reports/" + folder.replace(" ", "%20") + "/report.html");
    }

    /** What its score is sorted by; what has none comes first. */
    public static int tenths(Entry entry) {
        return entry.counts() ? entry.score().tenths() : -1;
    }

    /** What the bonus is sorted by; who has not tried it comes first. */
    public static int bonusTenths(Entry entry) {
        return entry.bonus().map(Points::tenths).orElse(-1);
    }

    /** How long its grading took, in seconds. */
    public static String seconds(Entry entry) {
        return entry.millis().isPresent()
                ? String.format(Locale.ROOT, "%.1f", entry.millis().getAsLong() / 1_000.0)
                : "";
    }
}
