package gossipkit.grading.core.lab;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads, validates and writes the settings for one lab in {@code course.yaml}. */
final class LabSettings {

    private static final String DEADLINE = "deadline";
    private static final String PASS_MARK = "passMark";
    private static final String POINTS = "points";
    private static final String HINTS = "hints";
    private static final String GUARANTEES = "guarantees";
    private static final String MISTAKES = "classicMistakes";
    private static final String RULES = "rules";
    private static final String LATE = "late";
    private static final String PARTS = "parts";
    private static final String MAX_IF_NOT_PASSED = "maxIfNotPassed";
    private static final String AUTOGRADER = "autograderPoints";

    static final List<String> KEYS = List.of(
            DEADLINE,
            PASS_MARK,
            POINTS,
            HINTS,
            GUARANTEES,
            MISTAKES,
            RULES,
            LATE,
            PARTS,
            MAX_IF_NOT_PASSED,
            AUTOGRADER,
            JavaSetting.KEY,
            DroppedChecks.KEY,
            AddedRules.KEY);

    private static final int TOTAL = 100;
    private static final int HINTS_MAX = 3;

    private LabSettings() {}

    /** Applies the settings to a lab as its {@code lab.yaml} defines it. */
    static Lab apply(CardNode settings, Lab original, Optional<String> course) {
        Map<String, CardNode> keys = keys(settings, original);
        Optional<CardNode> ofCourse =
                find(keys, POINTS).filter(node -> !node.entriesIfAny().isEmpty());
        Map<String, BigDecimal> points =
                ofCourse.map(node -> points(node, original)).orElse(Map.of());
        SortedSet<String> dropped = new TreeSet<>();
        // A task is dropped by giving it 0 points.
        ofCourse.ifPresent(node -> dropped.addAll(node.entries().keySet()));
        dropped.removeIf(item -> points.get(item).signum() > 0);
        Prerequisites prerequisites = Prerequisites.of(original);
        boolean keepsGuarantees = find(keys, GUARANTEES)
                .map(CardNode::yesOrNo)
                .orElse(prerequisites.ofGuarantees().stream().map(Item::id).noneMatch(dropped::contains));
        if (!keepsGuarantees && !original.guarantees().isEmpty()) {
            dropped.add(Item.GUARANTEES.id());
        }
        Marking marking = find(keys, RULES).map(node -> marking(node, original)).orElse(Marking.RULES);
        find(keys, DroppedChecks.KEY)
                .ifPresent(list -> dropped.addAll(DroppedChecks.read(list, original.with(marking), dropped)));
        if (keys.containsKey(LATE) && !keys.containsKey(DEADLINE)) {
            throw keys.get(LATE).wrongKey("needs a deadline: add one, such as \"deadline: 2027-03-01 23:59\"");
        }
        return original.with(
                find(keys, PASS_MARK).map(CardNode::percent).orElse(original.passMark()),
                item -> points.getOrDefault(item.id(), item.points()),
                find(keys, MISTAKES)
                        .map(node -> chosenMistakes(node, original, dropped))
                        .orElseGet(() -> prerequisites.mistakesWithout(dropped)),
                new CourseTerms(
                        course,
                        find(keys, DEADLINE)
                                .map(node ->
                                        Deadline.parse(node.text(), node::wrong).toString()),
                        find(keys, HINTS).map(node -> node.number(0, HINTS_MAX)),
                        dropped,
                        find(keys, LATE).map(LatePolicy::read),
                        find(keys, PARTS).map(LabSettings::parts).orElse(Map.of()),
                        find(keys, MAX_IF_NOT_PASSED).map(node -> node.number(0, TOTAL)),
                        find(keys, AUTOGRADER).map(LabSettings::autograderPoints),
                        marking,
                        original.addedRules()),
                original.java());
    }

    private static Map<String, CardNode> keys(CardNode settings, Lab original) {
        settings.entriesIfAny().forEach((key, node) -> {
            if (!KEYS.contains(key) && original.item(key).isPresent()) {
                throw node.wrongKey("belongs below \"points:\", and further to the right");
            }
        });
        return settings.entriesAmong(KEYS, "key");
    }

    private static Optional<CardNode> find(Map<String, CardNode> keys, String key) {
        return Optional.ofNullable(keys.get(key));
    }

    /**
     * The points of all tasks: the course's, or else those that lab.yaml states. They must add up to 100, because marks,
     * pass marks and gradebooks all assume that.
     */
    private static Map<String, BigDecimal> points(CardNode all, Lab original) {
        Map<String, BigDecimal> points = new HashMap<>();
        original.parts().forEach(part -> points.putAll(part.statedPoints()));
        all.entriesAmong(original.items().stream().map(Item::id).toList(), "task")
                .forEach((item, node) -> points.put(item, node.points()));
        for (Part part : original.parts()) {
            boolean bonus = !part.equals(original.exercise());
            List<String> taskPoints = part.items().stream()
                    .map(item -> item.id() + " " + points.get(item.id()))
                    .toList();
            BigDecimal sum = TaskPoints.sum(part.items().stream().map(item -> points.get(item.id())));
            BigDecimal lack = TaskPoints.ALL.subtract(sum);
            if (lack.signum() != 0 && !(bonus && sum.signum() == 0)) {
                throw all.wrongKey("of " + (bonus ? "the bonus of " : "") + original + " add up to " + sum + ", not to "
                        + TOTAL + ": " + (lack.signum() > 0 ? "add " : "take away ") + lack.abs() + ". They are "
                        + String.join(", ", taskPoints));
            }
        }
        return points;
    }

    private static List<ClassicMistake> chosenMistakes(CardNode node, Lab original, Set<String> dropped) {
        List<String> known =
                original.classicMistakes().stream().map(ClassicMistake::letter).toList();
        List<String> letters = node.oneOrMoreTexts();
        for (String letter : letters) {
            if (!known.contains(letter)) {
                throw node.wrongKey("must be a list of some of these letters: " + known);
            }
        }
        List<ClassicMistake> chosen = original.classicMistakes().stream()
                .filter(mistake -> letters.contains(mistake.letter()))
                .toList();
        for (ClassicMistake mistake : chosen) {
            if (!dropped.isEmpty() && mistake.items().allMatch(dropped::contains)) {
                throw node.wrongKey("has " + mistake.letter() + ", which only the checks of a dropped task can see");
            } else if (mistake.isUnseenWithout(dropped)) {
                throw node.wrongKey("has " + mistake.letter() + ", which only dropped checks can see: remove it");
            }
        }
        return chosen;
    }

    private static Marking marking(CardNode node, Lab original) {
        if (node.is(Marking.PAGE.value())) {
            if (original.page().isEmpty()) {
                throw node.wrongKey("cannot be page, since the lab " + original
                        + " has no properties for a first page. Remove it"
                        + (original.essential().isEmpty() ? "" : ", or write false to mark by the essential checks"));
            }
            return Marking.PAGE;
        } else if (!node.isYesOrNo()) {
            throw node.wrongKey("must be true, false or page");
        } else if (!node.yesOrNo() && original.essential().isEmpty()) {
            throw node.wrongKey("cannot be false, since the lab " + original
                    + " has no essential checks. Remove it, or give the tasks an \"essential\" check in lab.yaml");
        }
        return node.yesOrNo() ? Marking.RULES : Marking.ESSENTIAL;
    }

    /** The shares of the final mark, such as {@code essay: 10}. These are not the {@link Part}s of a lab. */
    private static Map<String, Integer> parts(CardNode all) {
        Map<String, Integer> parts = new LinkedHashMap<>();
        all.entries().forEach((name, node) -> {
            if (!name.matches("\\p{L}[\\p{L}\\d _-]{0,39}") || name.matches("(?i)name|reason|points|mark|days|until")) {
                throw node.wrongKey("cannot be the name of a part: write a word and its points, such as \"essay: 10\"");
            }
            parts.put(name.toLowerCase(Locale.ROOT), node.number(1, TOTAL));
        });
        int sum = parts.values().stream().mapToInt(Integer::intValue).sum();
        if (sum != TOTAL) {
            throw all.wrongKey("add up to " + sum + ", not to " + TOTAL);
        }
        return parts;
    }

    private static BigDecimal autograderPoints(CardNode node) {
        if (!node.text().matches("\\d{1,6}(\\.\\d{1,3})?")) {
            throw node.wrongKey("must be the autograder's points on Gradescope, such as 100 or 12.5");
        }
        return new BigDecimal(node.text());
    }

    /** Writes the settings of a lab, in the form that {@link #apply} reads. */
    static void write(Lab lab, ObjectNode settings) {
        CourseTerms terms = lab.terms();
        terms.deadline().ifPresent(deadline -> settings.put(DEADLINE, deadline));
        terms.late().ifPresent(late -> late.write(settings.putObject(LATE)));
        if (!terms.parts().isEmpty()) {
            terms.parts().forEach(settings.putObject(PARTS)::put);
        }
        terms.maxIfNotPassed().ifPresent(cap -> settings.put(MAX_IF_NOT_PASSED, cap));
        terms.autograderPoints().ifPresent(most -> settings.put(AUTOGRADER, most.toPlainString()));
        settings.put(JavaSetting.KEY, lab.java().number());
        terms.hints().ifPresent(hints -> settings.put(HINTS, hints));
        settings.put(PASS_MARK, lab.passMark()).put(GUARANTEES, !terms.drops(Item.GUARANTEES.id()));
        if (lab.marking() == Marking.PAGE) {
            settings.put(RULES, Marking.PAGE.value());
        } else if (lab.marking() == Marking.ESSENTIAL) {
            settings.put(RULES, false);
        }
        ArrayNode letters = settings.putArray(MISTAKES);
        lab.classicMistakes().forEach(mistake -> letters.add(mistake.letter()));
        ObjectNode points = settings.putObject(POINTS);
        // Here, 0 would drop a task that lab.yaml keeps without points.
        lab.items().stream().filter(Item::hasPoints).forEach(item -> points.put(item.id(), item.points()));
        terms.dropped().stream()
                .filter(item -> !item.equals(Item.GUARANTEES.id())
                        && !terms.droppedChecks().contains(item))
                .forEach(item -> points.put(item, 0));
        terms.droppedChecks()
                .forEach(id -> settings.withArrayProperty(DroppedChecks.KEY).add(id));
        terms.addedRules()
                .forEach(rule -> settings.withObjectProperty(AddedRules.KEY).put(rule.id(), rule.sentence()));
    }
}
