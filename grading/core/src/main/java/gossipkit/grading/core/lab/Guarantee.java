package gossipkit.grading.core.lab;

import java.util.List;
import java.util.stream.Stream;

/**
 * What the class of a lab is for. Nobody passes unless it holds in a whole run, whatever the score.
 *
 * @param check the id of the check that plays that run
 * @param sentence such as {@code no write is lost}
 * @param laterTasks tasks that a pass does not need. A further check for each plays runs with its operations, and
 *     decides nothing
 * @param dependsOn the rules and clauses whose failure may show the opposite of the sentence
 */
public record Guarantee(String check, String sentence, List<Item> laterTasks, List<String> dependsOn) {

    /** The id of the check that plays the runs with a later task. */
    public String checkWith(Item laterTask) {
        return check + "-with-" + CheckInfo.kebab(laterTask.id());
    }

    /** The id of an optional check with more members or news than a pass needs. It decides nothing. */
    public String checkAtScale() {
        return check + "-at-scale";
    }

    /** The ids of the checks that it needs, beginning with the one that decides the pass. */
    public Stream<String> checks() {
        return Stream.concat(Stream.of(check), laterTasks.stream().map(this::checkWith));
    }

    Stream<String> possibleChecks() {
        return Stream.concat(checks(), Stream.of(checkAtScale()));
    }

    Guarantee withoutDroppedRuns(CourseTerms terms) {
        return new Guarantee(
                check,
                sentence,
                laterTasks.stream()
                        .filter(task -> !terms.drops(task.id()) && !terms.dropsCheck(checkWith(task)))
                        .toList(),
                dependsOn);
    }
}
