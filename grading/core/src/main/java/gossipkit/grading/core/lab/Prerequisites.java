package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.UsageError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The tasks that a lab's guarantees and classic mistakes depend on: the key {@code needs} of {@code lab.yaml}. */
public final class Prerequisites {

    private static final String GUARANTEES = "guarantees";

    private final Lab lab;
    private final Map<String, List<Item>> needs = new HashMap<>(); // by GUARANTEES, a guarantee's name or a letter

    /** @throws UsageError if {@code lab.yaml} names a task, a guarantee or a mistake that the lab does not have */
    Prerequisites(Lab lab, CardNode labYaml) {
        this.lab = lab;
        List<String> keys = new ArrayList<>(List.of(GUARANTEES));
        lab.guarantees().forEach(guarantee -> keys.add(nameOf(guarantee.check())));
        lab.classicMistakes().forEach(mistake -> keys.add(mistake.letter()));
        labYaml.find("needs")
                .ifPresentOrElse(
                        all -> all.entriesAmong(keys, "key")
                                .forEach((key, ids) -> needs.put(key, tasks(ids, lab.items()))),
                        () -> lab.classicMistakes()
                                .forEach(mistake -> needs.put(mistake.letter(), tasksUpTo(mistake))));
    }

    /** The prerequisites in a lab's {@code lab.yaml}, whatever the course sets. */
    public static Prerequisites of(Lab lab) {
        return new Prerequisites(Labs.defaults(lab.id()), Labs.card(lab.id()));
    }

    /** The default for a mistake: its task and all earlier ones, since skipping any of them may cause the symptom. */
    private List<Item> tasksUpTo(ClassicMistake mistake) {
        List<Item> tasks = lab.exercise().items();
        long before = tasks.stream()
                .takeWhile(task -> mistake.items().noneMatch(task.id()::equals))
                .count();
        return tasks.stream().limit(before + 1).toList();
    }

    static List<Item> tasks(CardNode ids, List<Item> known) {
        return ids.oneOrMoreTexts().stream()
                .map(id -> known.stream()
                        .filter(task -> task.id().equals(id))
                        .findFirst()
                        .orElseThrow(() -> ids.wrongKey("names \"" + id + "\", which is no task")))
                .sorted()
                .toList();
    }

    /** The tasks that the guarantees need: by default the first ones, which together reach the pass mark. */
    public List<Item> ofGuarantees() {
        List<Item> first = new ArrayList<>();
        for (Item item : lab.exercise().items()) {
            if (TaskPoints.sum(first.stream().map(Item::points)).intValue() < lab.passMark()) {
                first.add(item);
            }
        }
        return needs.getOrDefault(GUARANTEES, first);
    }

    /** The tasks that the guarantee with that check needs: by default those that all guarantees need. */
    public List<Item> ofGuarantee(String checkId) {
        return needs.getOrDefault(nameOf(checkId), ofGuarantees());
    }

    private static String nameOf(String guaranteeCheck) {
        return guaranteeCheck.substring(guaranteeCheck.indexOf('.') + 1);
    }

    /**
     * The classic mistakes that still count if those tasks and checks are dropped. A mistake does not count if no
     * remaining check looks for it, or if skipping a dropped task could cause its symptom.
     */
    List<ClassicMistake> mistakesWithout(Set<String> dropped) {
        return lab.classicMistakes().stream()
                .filter(mistake -> !mistake.isUnseenWithout(dropped))
                .filter(mistake -> needs.getOrDefault(mistake.letter(), List.of()).stream()
                        .noneMatch(task -> dropped.contains(task.id())))
                .toList();
    }
}
