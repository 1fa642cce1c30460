package gossipkit.grading.instructor.cohort;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.text.NotGraded;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What a class report knows of one submission. Its report itself would be too large to hold for all of them.
 *
 * @param name the submission's name, safe to print
 * @param folder the name of the folder with its reports, or nothing if that is not to be told
 * @param verdict whether there is a grade
 * @param reason why there is none, in a line; it may tell the submission's name
 * @param passed whether it passed
 * @param isStarter whether it was graded, and is the untouched starter
 * @param score all points but those of the bonus
 * @param items the points of each item, in the rubric's order, with those of the bonus if it was tried
 * @param failed the ids of the checks that did not pass, in the catalogue's order
 * @param mistakes its keys of {@link SharedMistake}s, starting with that of its first failure
 * @param commentKeys the keys under which a comment reaches it
 * @param rules the rules that its {@linkplain #breaches breaches} are about
 * @param sources what of its sources can be compared, if they could be read
 * @param millis how long grading it took, if that is known
 */
public record Entry(
        String name,
        Optional<String> folder,
        Verdict verdict,
        Optional<String> reason,
        boolean passed,
        boolean isStarter,
        Points score,
        Map<Item, Points> items,
        List<String> failed,
        List<String> mistakes,
        List<String> commentKeys,
        Set<Rule> rules,
        Optional<Sources> sources,
        OptionalLong millis) {

    /**
     * What tells sources apart.
     *
     * @param hash of all of them
     * @param prints of what the submission's author wrote
     */
    public record Sources(String hash, Prints prints) {}

    /** Makes the name safe to print. */
    public Entry {
        name = Harmless.name(name);
        failed = List.copyOf(failed);
    }

    /** What that report says. */
    public static Entry of(
            String name, String folder, GradeReport report, Optional<Sources> sources, OptionalLong millis) {
        Set<Rule> rules = new TreeSet<>();
        breaches(report).forEach(check -> rules.addAll(rulesOf(check, report.lab())));
        Map<Item, Points> items = new TreeMap<>();
        report.allItems().forEach(item -> items.put(item.item(), item.points()));
        return new Entry(
                name,
                Optional.of(folder),
                report.verdict(),
                report.reason()
                        .filter(why -> report.verdict() != Verdict.GRADED)
                        .flatMap(why -> why.lines().findFirst()),
                report.passed(),
                report.verdict() == Verdict.GRADED && report.isUntouchedStarter(),
                report.score(),
                items,
                failures(report).stream().map(CheckReport::id).toList(),
                SharedMistake.keysOf(report),
                SharedMistake.commentKeysOf(report),
                rules,
                sources,
                millis);
    }

    /** The checks that a submission is to answer for: where there is no grade, none has run. */
    private static List<CheckReport> failures(GradeReport report) {
        return report.verdict() == Verdict.GRADED ? report.failures() : List.of();
    }

    /** The failures that count against a rule. Code that nobody has written yet breaks none. */
    static List<CheckReport> breaches(GradeReport report) {
        return report.isUntouchedStarter()
                ? List.of()
                : failures(report).stream()
                        .filter(check -> !check.isUnwritten())
                        .toList();
    }

    /** The rules that a check is about. The sentence of a first page's property counts as one. */
    static List<Rule> rulesOf(CheckReport check, Lab lab) {
        return lab.statementAsRule(check.id()).map(List::of).orElseGet(check::rules);
    }

    /** Whether the checks have run. */
    public boolean isGraded() {
        return verdict == Verdict.GRADED;
    }

    /** Why there is no grade, in a line. Where nothing usable was found, the reason says it all. */
    String whyNoGrade() {
        String title = NotGraded.cause(verdict);
        return reason.map(why -> verdict == Verdict.NOT_FOUND ? why : title + ": " + why)
                .orElse(title);
    }

    /** The points of the bonus, if it was tried. */
    public Optional<Points> bonus() {
        return items.keySet().stream().filter(Item::bonus).map(items::get).reduce(Points::plus);
    }

    /** The score as it is written; nothing where there is none. */
    public String scoreText() {
        return counts() ? score.toString() : "";
    }

    /** The points of the bonus as they are written; nothing where it was not tried. */
    public String bonusText() {
        return bonus().map(Points::toString).orElse("");
    }

    /** Whether the score counts, see {@link Verdict#hasScore()}. */
    public boolean counts() {
        return verdict.hasScore();
    }

    /** The same under another name, with nothing that tells whose it is. */
    Entry named(String another) {
        return new Entry(
                another,
                Optional.empty(),
                verdict,
                Optional.empty(),
                passed,
                isStarter,
                score,
                items,
                failed,
                mistakes,
                commentKeys,
                rules,
                sources,
                millis);
    }

    /** This submission without those prints in its sources. */
    Entry without(Set<Long> prints) {
        Optional<Sources> rest =
                sources.map(all -> new Sources(all.hash(), all.prints().without(prints)));
        return new Entry(
                name,
                folder,
                verdict,
                reason,
                passed,
                isStarter,
                score,
                items,
                failed,
                mistakes,
                commentKeys,
                rules,
                rest,
                millis);
    }
}
