package gossipkit.grading.core.result;

import gossipkit.grading.core.diagram.Diagram;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Groups failures by their cause, and decides what a learner should fix first. */
final class FailureOrder {

    private static final int SHORT_RUN_CALLS_MAX = 50;

    /** Checks that did not run come last, and hidden ones just before them. Otherwise urgent failures come first. */
    private static final Comparator<Failed> BY_KIND = Comparator.comparing(
                    (Failed failed) -> failed.check().didNotRun())
            .thenComparing(failed -> failed.check().hidden())
            .thenComparing(failed -> !failed.urgent());

    private static final Comparator<Failed> BY_TASK = Comparator.comparing(
                    (Failed failed) -> failed.item().item())
            .thenComparing(failed -> !failed.check().essential());

    /** Orders the failures of one cause. A short example test is easier to read than a generated history. */
    private static final Comparator<Failed> CLEAREST_FIRST = BY_KIND.thenComparing(
                    failed -> !failed.check().showsClassicMistake())
            .thenComparing(Failed::isLongExample)
            .thenComparing(failed -> failed.check().history())
            .thenComparing(BY_TASK)
            .thenComparing(failed -> !failed.isNamedForItsCause())
            .thenComparing(failed -> failed.check().diagram().isEmpty())
            .thenComparing(failed -> !failed.check().alone())
            .thenComparing(
                    failed -> failed.check().diagram().map(Diagram::rowsInAll).orElse(0));

    private FailureOrder() {}

    private record Failed(ItemReport item, CheckReport check, boolean urgent) {

        /**
         * The calls of the run before shrinking, so that a grade without shrinking has the same order of causes. Empty
         * for the properties of a first page, which keep the order of lab.yaml.
         */
        Optional<Integer> calls() {
            return check.message()
                    .map(message -> message.failure().calls())
                    .filter(calls -> calls > 0 && !check.quotesPage());
        }

        /** Several properties of a first page may cite one statement. One of them is about that statement alone. */
        boolean isNamedForItsCause() {
            return check.cause().equals(check.id());
        }

        /** Such a run stays long in the report, because the kit shrinks only histories. */
        boolean isLongExample() {
            return !check.history() && calls().orElse(0) > SHORT_RUN_CALLS_MAX;
        }
    }

    /** The failures with one cause, the clearest first. */
    private record Cause(List<Failed> failures) {

        Failed shown() {
            return failures.get(0);
        }

        /**
         * A check may blame its own rule for a bug in another task. That is likely if no other check blames that rule,
         * or if only long example tests do.
         */
        boolean mayBeConsequence() {
            boolean unconfirmed = failures.size() == 1 && group().rule().isPresent();
            return failures.stream()
                            .noneMatch(failed ->
                                    failed.check().essential() || failed.check().showsClassicMistake())
                    && (unconfirmed || shown().isLongExample());
        }

        int fewestCalls() {
            return failures.stream().flatMap(failed -> failed.calls().stream()).reduce(Integer.MAX_VALUE, Math::min);
        }

        FailureGroup group() {
            List<CheckReport> repeats =
                    failures.stream().skip(1).map(Failed::check).toList();
            return new FailureGroup(shown().item(), shown().check(), repeats);
        }
    }

    private static List<CheckReport> withoutAdvice(ItemReport task) {
        return task.failures().stream().filter(check -> !task.isAdvice(check)).toList();
    }

    /** Orders the groups as {@link #of} does. The first task with a visible failure counts as the urgent one. */
    static List<FailureGroup> byTask(List<ItemReport> items) {
        Set<String> idsOfFirstTask = items.stream()
                .map(FailureOrder::withoutAdvice)
                .filter(failures -> failures.stream()
                        .anyMatch(check -> !check.hidden() && !check.didNotRun() && !check.isUnwritten()))
                .limit(1)
                .flatMap(List::stream)
                .map(CheckReport::id)
                .collect(Collectors.toSet());
        return of(items, check -> idsOfFirstTask.contains(check.id()));
    }

    /**
     * Orders causes by urgency, then the first page's properties and classic mistakes first, likely consequences last, by
     * task, and by run length.
     */
    static List<FailureGroup> of(List<ItemReport> items, Predicate<CheckReport> isUrgent) {
        Map<Object, List<Failed>> byCause = items.stream()
                .flatMap(item ->
                        withoutAdvice(item).stream().map(check -> new Failed(item, check, isUrgent.test(check))))
                .filter(failed -> !failed.check().isUnwritten())
                .collect(Collectors.groupingBy(
                        failed -> failed.check().cause(), LinkedHashMap::new, Collectors.toList()));
        List<Cause> causes = byCause.values().stream()
                .map(failures ->
                        new Cause(failures.stream().sorted(CLEAREST_FIRST).toList()))
                .sorted(Comparator.comparing(Cause::shown, BY_KIND)
                        .thenComparing(cause -> !cause.shown().check().quotesPage())
                        .thenComparing(cause -> !cause.shown().check().showsClassicMistake())
                        .thenComparing(Cause::mayBeConsequence)
                        .thenComparing(Cause::shown, BY_TASK)
                        .thenComparingInt(Cause::fewestCalls))
                .collect(Collectors.toCollection(ArrayList::new));
        items.forEach(task -> putEssentialFirst(task, causes));
        return causes.stream().map(Cause::group).toList();
    }

    /** A task's essential check is its simplest example, so its failure precedes the task's other failures. */
    private static void putEssentialFirst(ItemReport task, List<Cause> causes) {
        Predicate<Failed> isEssential = failed -> failed.item().equals(task)
                && failed.check().essential()
                && !failed.check().hidden()
                && !failed.check().didNotRun();
        int firstOfTask = indexOf(causes, cause -> cause.shown().item().equals(task));
        int ofEssential = indexOf(causes, cause -> cause.failures().stream().anyMatch(isEssential));
        if (firstOfTask >= 0 && ofEssential >= firstOfTask) {
            List<Failed> failures = causes.remove(ofEssential).failures().stream()
                    .sorted(Comparator.comparing(isEssential.negate()::test))
                    .toList();
            causes.add(firstOfTask, new Cause(failures));
        }
    }

    private static int indexOf(List<Cause> causes, Predicate<Cause> wanted) {
        return IntStream.range(0, causes.size())
                .filter(index -> wanted.test(causes.get(index)))
                .findFirst()
                .orElse(-1);
    }
}
