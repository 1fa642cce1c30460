package gossipkit.grading.watch;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.FailureGroup;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the grades so far have shown.
 *
 * @param newest the newest report of each item that was ever graded, in the rubric's order
 * @param fresh the items graded since the last save, with {@link Item#GUARANTEES} once these are judged
 * @param refusal why the last save has no grade, if it has none
 */
record Grades(Optional<GradeReport> newest, Set<Item> fresh, Optional<GradeReport> refusal) {

    static final Grades NONE = new Grades(Optional.empty(), Set.of(), Optional.empty());

    /** Nothing is known of the newest sources. */
    Grades saved() {
        return new Grades(newest, Set.of(), Optional.empty());
    }

    /** One item more is graded, or the guarantees are, or nothing can be. */
    Grades with(GradeReport report) {
        if (report.verdict() != Verdict.GRADED) {
            return new Grades(newest, fresh, Optional.of(report));
        }
        Item graded = report.items().isEmpty()
                ? Item.GUARANTEES
                : report.items().get(0).item();
        Stream<ItemReport> others = items().stream().filter(old -> !old.item().equals(graded));
        List<ItemReport> all = Stream.concat(report.items().stream(), others)
                .sorted(Comparator.comparing(ItemReport::item))
                .toList();
        String printed = fresh.isEmpty() ? "" : newest.map(GradeReport::printed).orElse("");
        Set<Item> known = new TreeSet<>(fresh);
        known.add(graded);
        return new Grades(
                Optional.of(report.with(all, printed + report.printed()).withAdvice()), known, Optional.empty());
    }

    /** The newest report of each item, in the rubric's order. */
    List<ItemReport> items() {
        return newest.map(GradeReport::items).orElse(List.of());
    }

    /** One failure for each cause: what is known of the newest sources comes first; then the order is that of a report. */
    List<CheckReport> failures() {
        Map<Boolean, List<ItemReport>> byAge =
                items().stream().collect(Collectors.partitioningBy(item -> fresh.contains(item.item())));
        Stream<FailureGroup> ofFresh = newest.stream()
                .flatMap(report -> report.with(byAge.get(true), "").diagnosis().currentGroups().stream());
        Stream<FailureGroup> ofOld = newest.stream()
                .flatMap(report -> report.diagnosis().currentGroups().stream())
                .filter(group -> byAge.get(false).contains(group.item()));
        List<CheckReport> ofItems =
                Stream.concat(ofFresh, ofOld).map(FailureGroup::first).toList();
        return newest.map(report -> report.diagnosis().withUnmetGuarantees(ofItems))
                .orElse(ofItems);
    }

    /** The item that a check belongs to. */
    Item itemOf(CheckReport check) {
        return newest.map(report -> report.taskOf(check)).orElse(Item.GUARANTEES);
    }
}
