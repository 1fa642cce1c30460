package gossipkit.grading.core.result;

import gossipkit.grading.core.diagram.Diagram;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Groups failures by their cause, and decides what a learner should mend first. */
final class FailureOrder {

    private static final int SHORT_RUN_CALLS_MAX = 50;

    /** Failures of later tasks come last, and before them those that say nothing about the code. */
    private static final Comparator<Failed> BY_KIND = Comparator.comparing(Failed::later)
            .thenComparing(failed -> failed.check().outcome() == Outcome.NOT_RUN)
            .thenComparing(failed -> failed.check().hidden());

    private static final Comparator<Failed> BY_TASK = Comparator.comparing(
                    (Failed failed) -> failed.item().item())
            .thenComparing(failed -> !failed.check().essential());

    /** Orders the failures of one cause. A short example test is easier to read than a generated history. */
    private static final Comparator<Failed> PLAINEST_FIRST = BY_KIND.thenComparing(
                    failed -> !failed.check().showsClassicMistake())
            .thenComparing(Failed::isLongExample)
            .thenComparing(failed -> failed.check().history())
            .thenComparing(BY_TASK)
            .thenComparing(failed -> failed.check().diagram().isEmpty())
            .thenComparing(failed -> !failed.check().alone())
            .thenComparing(
                    failed -> failed.check().diagram().map(Diagram::rowsInAll).orElse(0));

    private FailureOrder() {}

    /** @param later whether the work stops before its task */
    private record Failed(ItemReport item, CheckReport check, boolean later) {

        /** Counted before shrinking, so that a grade without shrinking has the same order of causes. */
        Optional<Integer> calls() {
            return check.message().map(message -> message.failure().calls()).filter(calls -> calls > 0);
        }

        /** The kit shortens only histories. */
        boolean isLongExample() {
            return !check.history() && calls().orElse(0) > SHORT_RUN_CALLS_MAX;
        }

        /** A rule, a line, a compile error, or that calls do not end; any other failure stands alone. */
        Object cause() {
            Optional<Failure> failure = check.message().map(Message::failure);
            if (failure.isPresent() && (check.outcome() == Outcome.TIMED_OUT || check.outcome() == Outcome.NOT_RUN)) {
                return check.outcome();
            }
            return failure.<Object>flatMap(Failure::rule)
                    .or(() -> failure.flatMap(Failure::place))
                    .or(() -> failure.flatMap(Failure::compileError))
                    .orElse(check.id());
        }
    }

    /** The failures with one cause, the plainest first. */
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

        /** A classic mistake prevents the pass. But its symptom may only mean that an earlier task does not work. */
        boolean isUrgent(List<ItemReport> items) {
            return shown().check().showsClassicMistake()
                    && items.stream()
                            .takeWhile(
                                    item -> !item.item().equals(shown().item().item()))
                            .flatMap(item -> item.failures().stream())
                            .noneMatch(check -> check.essential() && !check.isUnwritten());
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

    /** The earliest task first; within a task, an essential check, and then the shortest run. */
    static List<FailureGroup> of(List<ItemReport> items) {
        Stage stage = new Stage(items);
        Map<Object, List<Failed>> byCause = items.stream()
                .flatMap(item ->
                        item.failures().stream().map(check -> new Failed(item, check, stage.stopsBefore(item.item()))))
                .filter(failed -> !failed.check().isUnwritten())
                .collect(Collectors.groupingBy(Failed::cause, LinkedHashMap::new, Collectors.toList()));
        boolean allWritten = stage.stop().isEmpty();
        return byCause.values().stream()
                .map(failures ->
                        new Cause(failures.stream().sorted(PLAINEST_FIRST).toList()))
                .sorted(Comparator.comparing(Cause::shown, BY_KIND)
                        .thenComparing(cause -> !cause.isUrgent(items))
                        .thenComparing(cause -> allWritten && cause.mayBeConsequence())
                        .thenComparing(Cause::shown, BY_TASK)
                        .thenComparingInt(Cause::fewestCalls))
                .map(Cause::group)
                .toList();
    }
}
