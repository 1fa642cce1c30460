package gossipkit.grading.report.text;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.lab.TaskPoints;
import gossipkit.grading.core.result.Advice;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.GuaranteeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a report says first: passed or not, with how many points, and why not. */
public final class Result {

    private static final String STARTER = "the untouched starter";

    private Result() {}

    /** In a line: {@code not passed: 90.0 of 100. Task 5 prevents a pass: no indirect probe (classic mistake A)}. */
    public static String of(GradeReport report) {
        if (!report.verdict().hasScore()) {
            return inAWord(report) + ": no score";
        }
        return inAWord(report) + ": " + report.score() + " of " + report.maxScore()
                + explanation(report).map(". "::concat).orElse("");
    }

    /** What follows the points in the headline. It is true of wrong code and of missing code. */
    public static Optional<String> explanation(GradeReport report) {
        if (report.passed()) {
            return whyNotPassed(report).or(() -> unjudgedRules(report));
        }
        if (blamesTasks(report) || report.verdict() != Verdict.GRADED || isOfOneTask(report)) {
            return whyNotPassed(report);
        }
        Optional<String> next = report.diagnosis()
                .nextTask()
                .filter(any -> report.items().size() > 1)
                .map(task -> "Task " + task.item().task() + " is next");
        return Stream.concat(whyNotPassed(report).stream(), next.stream())
                .reduce((first, second) -> first + ". " + second);
    }

    /** The classic mistakes or the guarantee that prevent a pass which the points would allow. */
    public static Optional<String> whyNotPassed(GradeReport report) {
        if (blamesTasks(report)) {
            return Optional.of(mistakesByTask(report).entrySet().stream()
                    .map(task -> "Task " + task.getKey().task() + " prevents a pass: "
                            + task.getValue().stream()
                                    .map(mistake -> mistake.name() + " (classic mistake " + mistake.letter() + ")")
                                    .collect(Collectors.joining(", ")))
                    .collect(Collectors.joining(". ")));
        }
        return obstacle(report)
                .filter(any -> report.hasEnoughPoints())
                .map(why -> Character.toUpperCase(why.charAt(0)) + why.substring(1));
    }

    /** Qualifies a pass in a grader that lacks the checks of an added rule. */
    public static Optional<String> unjudgedRules(GradeReport report) {
        String rules = report.unjudgedAddedRules().stream().map(Rule::id).collect(Collectors.joining(", "));
        return rules.isEmpty() || !report.passed()
                ? Optional.empty()
                : Optional.of("Your instructor's grade also needs added rules that no check here judges: " + rules);
    }

    /** Names a broken guarantee, since the score line only counts them. */
    public static Optional<String> brokenGuarantee(GradeReport report) {
        List<String> broken = report.unmetGuarantees().stream()
                .filter(CheckReport::breaksGuarantee)
                .map(check -> GuaranteeReport.of(report, check).sentence())
                .toList();
        return broken.stream()
                .findFirst()
                .map(first -> (broken.size() == 1 ? "Broken" : "First broken") + " guarantee: \"" + first + "\"");
    }

    /** Counts the broken rules that cost nothing, if there are any. */
    public static Optional<String> advice(GradeReport report) {
        Advice advice = new Advice(report);
        int rules = advice.groups().size();
        String count = rules + (rules == 1 ? " broken rule costs" : " broken rules cost");
        return Optional.of("Advice: " + count + " no points"
                        + (advice.mayBreakGuarantee() ? ", but may break a guarantee" : ""))
                .filter(any -> rules > 0);
    }

    private static boolean namesMistakes(GradeReport report) {
        return !report.classicMistakes().isEmpty() && (report.hasEnoughPoints() || isOfOneTask(report));
    }

    /** Whether the headline names the tasks of the mistakes. It does not if an earlier task may cause their symptoms. */
    private static boolean blamesTasks(GradeReport report) {
        return namesMistakes(report)
                && report.diagnosis().nextTask().stream()
                        .flatMap(task -> task.failures().stream())
                        .anyMatch(CheckReport::showsClassicMistake);
    }

    /** Each mistake under the task that shows it best, in the order of the failures. */
    private static Map<Item, List<ClassicMistake>> mistakesByTask(GradeReport report) {
        Map<Item, List<ClassicMistake>> byTask = new LinkedHashMap<>();
        List<ClassicMistake> open = new ArrayList<>(report.classicMistakes());
        for (CheckReport check : report.diagnosis().mistakes()) {
            for (ClassicMistake shown : open.stream().filter(check::shows).toList()) {
                byTask.computeIfAbsent(report.taskOf(check), task -> new ArrayList<>())
                        .add(shown);
                open.remove(shown);
            }
        }
        return byTask;
    }

    /** Passed or not, or why there is no grade. */
    public static String inAWord(GradeReport report) {
        return report.verdict() == Verdict.GRADED ? word(report) : NotGraded.title(report.verdict());
    }

    private static String word(GradeReport report) {
        if (report.maxScore().signum() == 0
                && isSuccess(report)
                && report.items().stream().anyMatch(task -> report.lab().withholds(task.item()))) {
            return "compiles";
        }
        return (isSuccess(report) ? "" : "not ") + (isOfOneTask(report) ? "done" : "passed");
    }

    /** A single task is done only if no failure is left but advice, whatever its points are. */
    public static boolean isSuccess(GradeReport report) {
        return report.passed()
                && (!isOfOneTask(report)
                        || report.failures().stream().allMatch(report.items().get(0)::isAdvice));
    }

    /** Whether one task was graded, and not the whole lab. */
    public static boolean isOfOneTask(GradeReport report) {
        return report.items().size() == 1
                && !report.lab()
                        .exercise()
                        .items()
                        .equals(List.of(report.items().get(0).item()));
    }

    /** What the score is judged by: {@code pass mark 70}, or {@code task leave only}. */
    public static String scope(GradeReport report) {
        return isOfOneTask(report)
                ? "task " + report.items().get(0).item().id() + " only"
                : "pass mark " + passMark(report);
    }

    /** For the score line: {@code not passed (too few points; classic mistake A; guarantees: 2 broken)}. */
    static String withAllReasons(GradeReport report) {
        if (isSuccess(report) || report.verdict() != Verdict.GRADED) {
            return word(report);
        }
        List<String> reasons = new ArrayList<>();
        if (isOfOneTask(report)) {
            reasons.add(report.items().get(0).remark());
        } else if (!report.hasEnoughPoints()) {
            reasons.add("too few points");
        }
        if (namesMistakes(report)) {
            report.classicMistakes().forEach(mistake -> reasons.add("classic mistake " + mistake.letter()));
        }
        rulesToName(report).forEach(rule -> reasons.add("added rule " + rule));
        if (failsAsStarter(report)) {
            reasons.add(STARTER);
        }
        if (!report.unmetGuarantees().isEmpty()) {
            reasons.add("guarantees: " + GuaranteesText.countUnmet(report));
        }
        return word(report) + " (" + String.join("; ", reasons) + ")";
    }

    /** Why it is not passed, or why there is no grade; empty if it is passed. */
    public static Optional<String> reason(GradeReport report) {
        if (report.verdict() != Verdict.GRADED) {
            return Optional.of(NotGraded.text(report));
        }
        if (report.hasEnoughPoints()) {
            return cause(report);
        }
        return Optional.of(
                tooFew(report) + obstacle(report).map(", and "::concat).orElse(""));
    }

    private static String tooFew(GradeReport report) {
        return "fewer than " + passMark(report)
                + (report.maxScore().equals(TaskPoints.ALL) ? " points" : " of the points");
    }

    /** How many points pass, or which share of them if only one item was graded. */
    private static String passMark(GradeReport report) {
        return report.lab().passMark() + (report.maxScore().equals(TaskPoints.ALL) ? "" : " %");
    }

    /** What prevents the pass, apart from the points: {@code it shows the symptom of classic mistake A (no indirect probe)}. */
    public static Optional<String> obstacle(GradeReport report) {
        return mistakes(report)
                .map(mistakes -> "it shows the symptom of " + mistakes)
                .or(() -> unmetGuarantee(report)
                        .map(check -> (check.breaksGuarantee()
                                        ? "it breaks "
                                        : isCrash(check) ? "it crashes in the run for " : "a run did not finish for ")
                                + guarantees(report, check)))
                .or(() -> addedRules(report).map(rules -> "it does not pass the checks of " + rules))
                .or(() -> Optional.of("it is " + STARTER).filter(any -> failsAsStarter(report)));
    }

    /** What prevents the pass, as a noun: {@code classic mistake A (no indirect probe)}. */
    public static Optional<String> cause(GradeReport report) {
        return mistakes(report)
                .map(mistakes -> namesMistakes(report) ? mistakes : tooFew(report) + ", and the symptom of " + mistakes)
                .or(() -> unmetGuarantee(report)
                        .map(check -> (check.breaksGuarantee()
                                        ? "breaking "
                                        : isCrash(check) ? "a crash in the run for " : "an unfinished run for ")
                                + guarantees(report, check)))
                .or(() -> addedRules(report)
                        .map(rules -> (report.hasEnoughPoints() ? "" : tooFew(report) + ", and ")
                                + "not passing the checks of " + rules))
                .or(() -> Optional.of(STARTER).filter(any -> failsAsStarter(report)));
    }

    /** {@code the added rule X1 (No key is empty)}. A hidden check or a crash quotes no rule, so this does. */
    private static Optional<String> addedRules(GradeReport report) {
        List<Rule> rules = rulesToName(report);
        String quoted = rules.stream()
                .map(rule -> rule.id() + " (" + rule.sentence().replaceFirst("\\.$", "") + ")")
                .collect(Collectors.joining(", "));
        return rules.isEmpty()
                ? Optional.empty()
                : Optional.of((rules.size() == 1 ? "the added rule " : "the added rules ") + quoted);
    }

    /** For code with too few points, a rule whose task is not written yet is no useful reason. */
    private static List<Rule> rulesToName(GradeReport report) {
        return report.unmetAddedRules().stream()
                .filter(rule -> report.hasEnoughPoints()
                        || report.score().tenths() > 0
                                && report.failuresOf(rule).stream().anyMatch(CheckReport::isViolated))
                .toList();
    }

    private static boolean failsAsStarter(GradeReport report) {
        return report.isUntouchedStarter()
                && report.hasEnoughPoints()
                && report.lab().passMark() > 0;
    }

    /** For code that earns nothing, a guarantee is no useful reason. */
    private static Optional<CheckReport> unmetGuarantee(GradeReport report) {
        return report.unmetGuarantees().stream()
                .findFirst()
                .filter(first -> report.hasEnoughPoints() || report.score().tenths() > 0 && !first.isUnwritten());
    }

    /** The task to go on with, by its TODO if a check stops there. A single task that is done leads to the one after it. */
    public static Optional<String> next(GradeReport report) {
        Optional<ItemReport> open = report.diagnosis().nextTask();
        if (!isOfOneTask(report)) {
            return open.map(task -> OpenTodos.first(task, todo -> todo.isOf(task.item()))
                            .orElse(nameOf(task.item())))
                    .or(() -> report.diagnosis().leadingGuarantee().map(check -> check.id() + neededTasks(report)));
        }
        Item graded = report.items().get(0).item();
        return open.isPresent()
                ? OpenTodos.first(open.get(), any -> true)
                : report.lab().items().stream()
                        .filter(task -> task.compareTo(graded) > 0 && task.bonus() == graded.bonus())
                        .findFirst()
                        .map(Result::nameOf);
    }

    /** {@code task 2, probe_cycle}. */
    public static String nameOf(Item task) {
        return "task " + task.task() + ", " + task.id();
    }

    private static Optional<String> mistakes(GradeReport report) {
        List<ClassicMistake> mistakes = report.classicMistakes();
        String names = mistakes.stream()
                .map(mistake -> mistake.letter() + " (" + mistake.name() + ")")
                .collect(Collectors.joining(", "));
        return Optional.of((mistakes.size() == 1 ? "classic mistake " : "classic mistakes ") + names)
                .filter(text -> !mistakes.isEmpty());
    }

    /** The first by its sentence, and the others that ended like it by their number. A crash is one failure. */
    private static String guarantees(GradeReport report, CheckReport first) {
        long more = report.unmetGuarantees().stream()
                        .filter(check -> check.breaksGuarantee() == first.breaksGuarantee())
                        .count()
                - 1;
        return "the guarantee \"" + GuaranteeReport.of(report, first).sentence() + "\"" + neededTasks(report)
                + (more == 0 || isCrash(first) ? "" : " and " + more + " more");
    }

    /** What follows the name of a guarantee that alone prevents the pass: {@code (it needs tasks 2, 4 and 7)}. */
    private static String neededTasks(GradeReport report) {
        List<String> tasks = report.diagnosis().tasksOfLeadingGuarantee().stream()
                .map(Item::task)
                .toList();
        String list = String.join(", ", tasks).replaceFirst(", (\\d+)$", " and $1");
        return tasks.isEmpty() ? "" : " (it needs " + (tasks.size() == 1 ? "task " : "tasks ") + list + ")";
    }

    private static boolean isCrash(CheckReport check) {
        return check.outcome() == Outcome.CRASHED && !check.isUnwritten();
    }
}
