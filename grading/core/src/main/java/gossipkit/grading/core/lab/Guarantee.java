package gossipkit.grading.core.lab;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * An end-to-end outcome that a submission must achieve to pass, whatever its score.
 *
 * @param check the id of the check that decides whether the guarantee holds
 * @param sentence such as {@code no write is lost}
 * @param laterTasks tasks that a pass does not need. For each, a further check tests the guarantee with that task's
 *     operations. That check does not affect the pass
 * @param dependsOn the rules and clauses whose violation can break the guarantee
 */
public record Guarantee(String check, String sentence, List<Item> laterTasks, List<String> dependsOn) {

    /** Each format of each report asks for these ids many times. */
    private static final Map<String, String> TASKS_IN_IDS = new ConcurrentHashMap<>();

    /** The id of the check that tests this guarantee in runs that also use the later task's operations. */
    public String checkWith(Item laterTask) {
        return check + "-with-" + TASKS_IN_IDS.computeIfAbsent(laterTask.id(), CheckInfo::kebab);
    }

    /** The id of an optional check with a larger run than a pass needs. It does not affect the pass. */
    public String checkAtScale() {
        return check + "-at-scale";
    }

    /** The ids of the checks that the lab must define: the one that decides the pass, then one per later task. */
    public Stream<String> checks() {
        return Stream.concat(Stream.of(check), laterTasks.stream().map(this::checkWith));
    }

    Stream<String> possibleChecks() {
        return Stream.concat(checks(), Stream.of(checkAtScale()));
    }

    /** The runs with later tasks are advice on the detailed rules, so {@code rules: page} has none. */
    Guarantee withoutDroppedLaterTasks(CourseTerms terms) {
        return new Guarantee(
                check,
                sentence,
                laterTasks.stream()
                        .filter(task -> terms.marking() != Marking.PAGE)
                        .filter(task -> !terms.drops(task.id()) && !terms.dropsCheck(checkWith(task)))
                        .toList(),
                dependsOn);
    }
}
