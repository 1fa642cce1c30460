package gossipkit.grading.instructor.authoring;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.Marking;
import gossipkit.grading.core.lab.Prerequisites;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.lab.TaskPoints;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Describes for {@code kit course check} what a course changes in one lab, and what follows from the changes.
 *
 * @param lab the lab with the course's settings
 * @param card the same lab as its lab.yaml defines it, without those settings
 */
public record CourseSummary(Lab lab, Lab card) {

    public CourseSummary(Lab lab) {
        this(lab, Labs.defaults(lab.id()));
    }

    /** The settings that differ from lab.yaml, and the hidden or added checks, a line each. */
    public List<String> changes() {
        List<String> lines = new ArrayList<>();
        if (ActiveCourse.owns(lab.id())) {
            lines.add("your own lab: " + lab.title());
        }
        if (lab.java() != JavaRelease.DEFAULT) {
            lines.add("java: " + lab.java().number());
        }
        lab.terms().due().ifPresent(due -> lines.add("deadline: " + due.explained()));
        lab.terms().late().ifPresent(late -> lines.add("late: " + late));
        lab.terms().parts().forEach((part, points) -> lines.add("part of the final mark: " + part + " " + points));
        if (lab.passMark() != card.passMark()) {
            lines.add("pass mark: " + lab.passMark());
        }
        if (lab.marking() == Marking.PAGE) {
            lines.add("rules: page, so the properties of the first page share the points");
        } else if (lab.marking() == Marking.ESSENTIAL) {
            lines.add("rules: false, so essential checks decide the points");
        }
        lab.terms().maxIfNotPassed().ifPresent(cap -> lines.add("without a pass, a score counts as at most " + cap));
        lab.terms()
                .autograderPoints()
                .ifPresent(most -> lines.add("points of the autograder on Gradescope: " + most.toPlainString()));
        if (!lab.items().equals(card.items())) {
            lines.add(lab.items().stream()
                    .map(item -> item.id() + " " + item.points())
                    .collect(Collectors.joining(", ", "points: ", "")));
        }
        droppedTasks().forEach(item -> lines.add("dropped: task " + item.task() + ", " + item.id()));
        lab.terms().droppedChecks().forEach(id -> lines.add("dropped: check " + id));
        lab.addedRules().forEach(rule -> lines.add("added rule " + rule + ": " + rule.sentence()));
        ActiveCourse.folder().stream()
                .flatMap(course -> course.referenceSources(lab.id()).stream())
                .forEach(file -> lines.add("your file of the reference: " + file.getFileName()));
        lab.terms().hints().ifPresent(count -> lines.add("hints for each failure: " + count));
        // A visible class of an imported lab may have hidden tests.
        List<Class<?>> shown =
                card.project().hasHiddenTests() || addsVisibleChecks() ? CheckCatalogue.shownClasses(card) : List.of();
        List<CheckInfo> checks = new CheckCatalogue(card, shown, CheckCatalogue.hiddenClasses(card)).checks();
        for (CheckInfo check : checks.stream().filter(this::isHiddenOrAdded).toList()) {
            boolean runs = !lab.terms().drops(check.item().id());
            lines.add((check.hidden() ? "hidden" : "visible") + " check: " + check.id()
                    + (runs ? "" : ", which does not run: its task is dropped"));
        }
        return lines;
    }

    /** Effects of {@code rules: false} that the instructor probably does not want, a sentence each. */
    public List<String> warnings() {
        List<String> lines = new ArrayList<>();
        if (lab.marking() != Marking.ESSENTIAL) {
            return lines;
        }
        CheckCatalogue catalogue = CheckCatalogue.unverified(lab);
        for (Item task : lab.items()) {
            List<CheckInfo> checks = catalogue.of(task);
            if (checks.stream().noneMatch(CheckInfo::essential)) {
                lines.add(lab + ": the task " + task.id()
                        + " has no essential check, so all its checks share its points");
                continue;
            }
            checks.stream()
                    .filter(check -> isHiddenOrAdded(check) && !check.essential() && !check.isAboutAddedRule())
                    .forEach(check -> lines.add(lab + ": with \"rules: false\", your check " + check.id()
                            + " earns nothing. To let it count, write @Check(essential = true)"));
        }
        return lines;
    }

    private boolean addsVisibleChecks() {
        return !ActiveCourse.owns(lab.id())
                && ActiveCourse.sourceHash(lab.id(), false).isPresent();
    }

    private boolean isHiddenOrAdded(CheckInfo check) {
        return check.hidden() || ActiveCourse.adds(lab.id(), check.type());
    }

    /** Side effects of the course's settings that may surprise the instructor, a sentence each. */
    public List<String> consequences() {
        List<String> lines = new ArrayList<>();
        for (Item item : droppedTasks()) {
            if (lab.items().stream().anyMatch(graded -> graded.bonus() == item.bonus() && graded.compareTo(item) > 0)) {
                lines.add("later tasks may build on " + item.id()
                        + ", so learners may still have to write it. The instructions tell them");
            }
        }
        if (!lab.terms().droppedChecks().isEmpty()) {
            CheckCatalogue checks = CheckCatalogue.unverified(lab);
            lab.items().stream()
                    .flatMap(checks::dropped)
                    .filter(CheckInfo::essential)
                    .forEach(check ->
                            lines.add(check.id() + " is essential. Without it, code that fails it can earn points in "
                                    + check.item().id()));
        }
        lines.addAll(notesOnClassicMistakes());
        lines.addAll(notesOnAddedRules());
        lab.terms()
                .maxIfNotPassed()
                .filter(cap -> cap >= lab.passMark())
                .ifPresent(cap -> lines.add(
                        "maxIfNotPassed is not below the pass mark, so a mark without a pass can look like a pass"));
        List<Item> needed = Prerequisites.of(card).ofGuarantees();
        String tasks = needed.stream().map(Item::task).collect(Collectors.joining(", ", "tasks ", ""));
        BigDecimal worth = pointsOf(needed);
        boolean lacksTask = needed.stream().anyMatch(droppedTasks()::contains);
        if (lab.terms().drops(Item.GUARANTEES.id())) {
            lines.add("the guarantees are not checked" + (lacksTask ? ": they need " + tasks : "")
                    + ". \"guarantees: true\" checks them");
        } else if (!lab.guarantees().isEmpty() && lacksTask) {
            lines.add("the guarantees need " + tasks + ", so a learner who skips a dropped one may not pass");
        } else if (!lab.guarantees().isEmpty() && reachesPassMarkWithoutLast(needed)) {
            lines.add("the guarantees need " + tasks + ", which are worth " + worth + " points, so " + lab.passMark()
                    + " points alone may not pass. \"guarantees: false\" changes that");
        }
        return lines;
    }

    private List<String> notesOnClassicMistakes() {
        List<String> lines = new ArrayList<>();
        List<ClassicMistake> waived = new ArrayList<>(card.classicMistakes());
        waived.removeAll(lab.classicMistakes());
        if (!waived.isEmpty()) {
            lines.add("a submission passes with these classic mistakes: " + joined(waived)
                    + ". \"classicMistakes\" lists those that count");
        }
        if (!droppedTasks().isEmpty() && !lab.classicMistakes().isEmpty()) {
            lines.add("these classic mistakes still prevent a pass: " + joined(lab.classicMistakes())
                    + ". \"classicMistakes: []\" waives them all");
        }
        return lines;
    }

    private List<String> notesOnAddedRules() {
        List<String> lines = new ArrayList<>();
        for (Rule rule : lab.addedRules()) {
            CheckCatalogue.unverified(lab).of(rule).stream()
                    .map(CheckInfo::item)
                    .distinct()
                    .filter(task -> !Prerequisites.of(card).ofGuarantees().contains(task))
                    .forEach(task -> lines.add("a pass needs the rule " + rule + ", and so also task " + task.task()
                            + ", " + task.id() + ". The instructions say so"));
        }
        return lines;
    }

    private static String joined(List<ClassicMistake> mistakes) {
        return mistakes.stream().map(ClassicMistake::toString).collect(Collectors.joining(", "));
    }

    private boolean reachesPassMarkWithoutLast(List<Item> needed) {
        return !needed.isEmpty()
                && pointsOf(needed.subList(0, needed.size() - 1)).intValue() >= lab.passMark();
    }

    private BigDecimal pointsOf(List<Item> tasks) {
        return TaskPoints.sum(
                tasks.stream().flatMap(item -> lab.item(item.id()).stream()).map(Item::points));
    }

    private List<Item> droppedTasks() {
        return card.items().stream()
                .filter(item -> lab.terms().drops(item.id()))
                .toList();
    }
}
