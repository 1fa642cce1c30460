package gossipkit.grading.core.result;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import gossipkit.grading.core.base.FileSelection;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Marking;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.lab.TaskPoints;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What became of a subject. The same subject, seed and kit give an equal report. All text in it is safe to print.
 *
 * @param header what was graded; cached grades have its fields at their top level
 * @param verdict whether there is a grade
 * @param reason why not, or what is special about this grade
 * @param items the items that were asked for, in the rubric's order: those of the exercise itself, or one of any kind
 * @param guarantees the checks of the lab's guarantees; none if only one item was asked for
 * @param bonusItems those of the bonus, if all was asked for and there is something in it
 * @param bonusProblem why the bonus could not be graded, if there is one that could not
 * @param printed what the subject printed, not part of {@code report.json}
 * @param visiblePrinted what it printed during visible checks
 * @param files which of the subject's files were graded; empty if none was found, or it is the kit's own
 * @param remarks the compiler's, which are cached with the grade and shown with the files
 */
public record GradeReport(
        @JsonUnwrapped GradeHeader header,
        Verdict verdict,
        Optional<String> reason,
        List<ItemReport> items,
        List<CheckReport> guarantees,
        List<ItemReport> bonusItems,
        Optional<String> bonusProblem,
        String printed,
        String visiblePrinted,
        Optional<FileSelection> files,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> remarks) {

    /** The version of the report's format. */
    public static final int SCHEMA = 1;

    /** The experience points for all items. */
    public static final int XP_BASE = 200;

    /** The experience points for the whole bonus. */
    public static final int XP_BONUS = 400;

    private static final int PERCENT = 100;

    /** A report without guarantees, bonus and files. */
    public GradeReport(
            GradeHeader header, Verdict verdict, Optional<String> reason, List<ItemReport> items, String printed) {
        this(
                header,
                verdict,
                reason,
                items,
                List.of(),
                List.of(),
                Optional.empty(),
                printed,
                printed,
                Optional.empty(),
                List.of());
    }

    /** Makes the text safe to print. */
    public GradeReport {
        reason = reason.map(Harmless::block);
        bonusProblem = bonusProblem.map(Harmless::block);
        printed = Harmless.block(printed);
        visiblePrinted = Harmless.block(visiblePrinted);
        remarks = remarks.stream().map(Harmless::block).toList();
    }

    /** The lab that was graded. */
    public Lab lab() {
        return header.lab();
    }

    /** The subject's name. */
    public String subject() {
        return header.subject();
    }

    /** The failures to show to the learner. */
    public GradeDiagnosis diagnosis() {
        return new GradeDiagnosis(this);
    }

    /** This report with the {@link Advice} of each task marked, if the course gives no points for rules. */
    public GradeReport withAdvice() {
        Advice advice = new Advice(this);
        return lab().marking() == Marking.ESSENTIAL
                ? with(advice.withAdviceMarked(items), advice.withAdviceMarked(bonusItems))
                : this;
    }

    /** The same, had the subject run elsewhere. */
    public GradeReport withIsolation(Isolation another) {
        return with(new GradeHeader(header.kit(), lab(), subject(), header.seed(), another));
    }

    /** This report with another name for its subject. */
    public GradeReport withSubject(String name) {
        return with(new GradeHeader(header.kit(), lab(), name, header.seed(), header.isolation()));
    }

    GradeReport with(GradeHeader another) {
        return new GradeReport(
                another,
                verdict,
                reason,
                items,
                guarantees,
                bonusItems,
                bonusProblem,
                printed,
                visiblePrinted,
                files,
                remarks);
    }

    /**
     * This report as the answer to one upload. A batch leaves the score of unreadable or ambiguous work to the
     * instructor. An upload has nobody to ask, so such work scores 0, as a missing class does.
     */
    public GradeReport forUpload() {
        if (verdict != Verdict.UNREADABLE && verdict != Verdict.AMBIGUOUS) {
            return this;
        }
        return new GradeReport(header, Verdict.NOT_FOUND, reason, items, printed);
    }

    /** The same with other items, and what the subject printed while they were graded. */
    public GradeReport with(List<ItemReport> others, String printedThen) {
        return new GradeReport(
                header,
                verdict,
                reason,
                others,
                guarantees,
                bonusItems,
                bonusProblem,
                printedThen,
                visiblePrinted,
                files,
                remarks);
    }

    /** This report with the output of visible checks only, and with its reason and the bonus's problem redacted. */
    GradeReport redacted(UnaryOperator<String> redaction) {
        return new GradeReport(
                header,
                verdict,
                reason.map(redaction),
                items,
                guarantees,
                bonusItems,
                bonusProblem.map(redaction),
                visiblePrinted,
                visiblePrinted,
                files,
                remarks);
    }

    /** The same with other items. */
    public GradeReport with(List<ItemReport> others, List<ItemReport> othersOfBonus) {
        return new GradeReport(
                header,
                verdict,
                reason,
                others,
                guarantees,
                othersOfBonus,
                bonusProblem,
                printed,
                visiblePrinted,
                files,
                remarks);
    }

    /** Applies the change to each check of the tasks, the bonus and the guarantees. The points stay. */
    public GradeReport withEachCheck(UnaryOperator<CheckReport> change) {
        List<ItemReport> ofBase =
                items.stream().map(item -> item.withEachCheck(change)).toList();
        List<ItemReport> ofBonus =
                bonusItems.stream().map(item -> item.withEachCheck(change)).toList();
        return with(ofBase, ofBonus)
                .withGuarantees(guarantees.stream().map(change).toList());
    }

    /** This report with other results of the guarantees. */
    public GradeReport withGuarantees(List<CheckReport> others) {
        return new GradeReport(
                header,
                verdict,
                reason,
                items,
                others,
                bonusItems,
                bonusProblem,
                printed,
                visiblePrinted,
                files,
                remarks);
    }

    /** The same of a subject with those files. They are no part of a grade: identical sources share one. */
    public GradeReport withFiles(Optional<FileSelection> chosen) {
        UnaryOperator<String> explained =
                errors -> chosen.map(found -> found.explain(errors)).orElse(errors);
        return new GradeReport(
                header,
                verdict,
                reason.map(explained),
                items,
                guarantees,
                bonusItems,
                bonusProblem.map(explained),
                printed,
                visiblePrinted,
                chosen.map(found -> found.withMore(remarks)),
                remarks);
    }

    /** The items' points added up: what is shown adds up too. The bonus is no part of it. */
    public Points score() {
        return sum(items.stream());
    }

    /** What the items of this report are worth: 100 unless only one was asked for. */
    public BigDecimal maxScore() {
        return TaskPoints.sum(items.stream().map(item -> item.item().points()));
    }

    /** Those of the exercise and of the bonus. */
    public List<ItemReport> allItems() {
        return Stream.concat(items.stream(), bonusItems.stream()).toList();
    }

    /** The checks that did not pass, in the items' order, but for those of the bonus. */
    public List<CheckReport> failures() {
        return ItemReport.failures(items);
    }

    /** The checks that did not pass, with those of the bonus. */
    public List<CheckReport> allFailures() {
        return ItemReport.failures(allItems());
    }

    /** Whether it was graded, has enough points, and works. The untouched starter passes only a pass mark of 0. */
    public boolean passed() {
        return hasEnoughPoints() && works() && (lab().passMark() == 0 || !isUntouchedStarter());
    }

    /** Whether it has all tasks of the lab, so that it gets a mark. */
    public boolean isOfWholeLab() {
        return items.size() == lab().exercise().items().size()
                && items.stream().noneMatch(task -> task.item().bonus());
    }

    /** Whether the work counts as 0. A starter that is a correct solution of all that the course grades does not. */
    public boolean isUntouchedStarter() {
        if (files.filter(FileSelection::isStarter).isEmpty()
                || !isOfWholeLab()
                || maxScore().signum() == 0) {
            return false;
        }
        // A starter may pass all tests that learners get. It is then correct only if the course drops the real work.
        boolean isConclusive =
                !lab().mayLackHiddenTests() || !lab().terms().dropped().isEmpty();
        return !(verdict == Verdict.GRADED && hasFullScore() && works() && isConclusive);
    }

    /** Whether all guarantees and added rules hold, and it shows no symptom of a classic mistake. */
    public boolean works() {
        return unmetGuarantees().isEmpty()
                && classicMistakes().isEmpty()
                && unmetAddedRules().isEmpty();
    }

    /** The course's rules with a check that has not passed. Code that is missing or throws does not keep a rule. */
    public List<Rule> unmetAddedRules() {
        return lab().addedRules().stream()
                .filter(rule -> !failuresOf(rule).isEmpty())
                .toList();
    }

    /** The course's rules that no check of a whole grade names, as in a handout that lacks their hidden checks. */
    public List<Rule> unjudgedAddedRules() {
        return lab().addedRules().stream()
                .filter(rule -> isOfWholeLab()
                        && allChecks().noneMatch(check -> check.rules().contains(rule)))
                .toList();
    }

    /** That rule's checks outside the bonus that have not passed. One that blames another rule has stopped too early. */
    public List<CheckReport> failuresOf(Rule rule) {
        return items.stream()
                .filter(task -> !task.item().bonus())
                .flatMap(task -> task.failures().stream())
                .filter(check -> check.rules().contains(rule))
                .toList();
    }

    /** Whether that failed check of a task alone prevents the pass, by a classic mistake or an added rule. */
    boolean preventsPass(CheckReport check) {
        return check.showsClassicMistake()
                || lab().addedRules().stream().anyMatch(rule -> failuresOf(rule).contains(check));
    }

    /** The checks of guarantees that decide the pass: all but those with a later task, or at scale. */
    public List<CheckReport> decidingGuarantees() {
        return guarantees.stream()
                .filter(check -> lab().decidesPass(check.id()))
                .toList();
    }

    /** The guarantees that are broken, and after them those that could not be judged. */
    public List<CheckReport> unmetGuarantees() {
        return decidingGuarantees().stream()
                .filter(check -> !check.passed())
                .sorted(Comparator.comparing(check -> !check.breaksGuarantee()))
                .toList();
    }

    /** Whether it was graded and reached the pass mark. */
    public boolean hasEnoughPoints() {
        return verdict == Verdict.GRADED
                && score().tenths() * PERCENT >= Points.of(maxScore()).tenths() * lab().passMark();
    }

    /** Those whose symptoms the checks of this report have seen. */
    public List<ClassicMistake> classicMistakes() {
        List<CheckReport> failures = failures();
        return lab().classicMistakes().stream()
                .filter(mistake -> failures.stream().anyMatch(check -> check.shows(mistake)))
                .toList();
    }

    /** The task that has that check, or else {@link Item#GUARANTEES}. */
    public Item taskOf(CheckReport check) {
        return allItems().stream()
                .filter(task -> task.checks().contains(check))
                .findFirst()
                .map(ItemReport::item)
                .orElse(Item.GUARANTEES);
    }

    /** The checks of all tasks, of the bonus, and of the guarantees. */
    public Stream<CheckReport> allChecks() {
        return Stream.concat(allItems().stream().flatMap(item -> item.checks().stream()), guarantees.stream());
    }

    /** Whether the score is the most that it can be. Checks that cost no points may still fail. */
    public boolean hasFullScore() {
        return score().equals(Points.of(maxScore()));
    }

    /** Whether it has passed, and nothing is left to earn in the exercise and in the bonus. */
    public boolean isPerfect() {
        return passed()
                && allItems().stream().allMatch(ItemReport::isFull)
                && hasFullScore()
                && bonus().equals(Points.of(bonusMax()));
    }

    /** What the bonus is worth; 0 if the lab has none. */
    public int bonusMax() {
        return lab().bonus().map(part -> part.points().intValueExact()).orElse(0);
    }

    /** What the bonus items earned, whichever were graded. */
    public Points bonus() {
        return sum(allItems().stream().filter(item -> item.item().bonus()));
    }

    /** Experience points, whole: 200 for the exercise, and 400 for the bonus, in proportion. */
    public int xp() {
        Points base = sum(items.stream().filter(item -> !item.item().bonus()));
        int tenths = base.tenths() * XP_BASE / PERCENT + bonus().tenths() * XP_BONUS / PERCENT;
        return Math.round(tenths / 10f);
    }

    private static Points sum(Stream<ItemReport> items) {
        return items.map(ItemReport::points).reduce(Points.ZERO, Points::plus);
    }
}
