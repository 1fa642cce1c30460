package gossipkit.grading.watch;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.fixtures.Messages;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeHeader;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Message;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.result.Suspects;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Reports of single items, as a job tells them. */
final class Reports {

    private Reports() {}

    static GradeReport full(Item item) {
        return graded(
                new ItemReport(item, Points.of(item.points()), List.of(check(item.id() + ".fine", Outcome.PASSED))));
    }

    static GradeReport failing(Item item, String... checks) {
        return failing(item, Outcome.FAILED, checks);
    }

    static GradeReport failing(Item item, Outcome outcome, String... checks) {
        return graded(new ItemReport(
                item,
                Points.ZERO,
                Stream.of(checks)
                        .map(check -> check(item.id() + "." + check, outcome))
                        .toList()));
    }

    /** Of an item that waits for the TODO of a task. */
    static GradeReport todo(Item item, Item task) {
        Message message = Messages.unwritten("TODO " + task.task() + ": bootstrap (GossipProtocol.java:56)");
        return graded(new ItemReport(item, Points.ZERO, List.of(check(item.id() + ".x", Outcome.CRASHED, message))));
    }

    private static CheckReport check(String id, Outcome outcome) {
        return check(id, outcome, Messages.found("something else"));
    }

    private static CheckReport check(String id, Outcome outcome, Message message) {
        return new CheckReport(
                id,
                false,
                false,
                List.of(Swim.rule("J1")),
                outcome,
                outcome == Outcome.PASSED ? List.of() : List.of(Swim.rule("J1")),
                Optional.of(message),
                List.of("first hint of " + id, "second hint of " + id),
                Optional.of(id + "~1~AZpbZYdb"),
                Optional.empty(),
                true,
                false,
                Suspects.NONE,
                Optional.empty());
    }

    static GradeReport notCompiled(String reason) {
        return report(Verdict.NOT_COMPILED, Optional.of(reason), List.of());
    }

    private static GradeReport graded(ItemReport item) {
        return report(Verdict.GRADED, Optional.empty(), List.of(item));
    }

    private static GradeReport report(Verdict verdict, Optional<String> reason, List<ItemReport> items) {
        return new GradeReport(
                new GradeHeader("1.0.0", Swim.LAB, "exercise", OptionalLong.of(1), Isolation.NONE),
                verdict,
                reason,
                items,
                "");
    }

    /** What is known after all items were graded, of which these fail. */
    static Standing graded(GradeReport... failing) {
        Standing standing = Standing.START;
        for (Item item : Swim.LAB.exercise().items()) {
            standing = standing.after(new Event.Graded(Stream.of(failing)
                    .filter(report -> report.items().get(0).item() == item)
                    .findFirst()
                    .orElseGet(() -> full(item))));
        }
        return standing.after(new Event.Graded(guarantees(Outcome.PASSED)));
    }

    /** All guarantees have come to that. */
    static GradeReport guarantees(Outcome outcome) {
        return report(Verdict.GRADED, Optional.empty(), List.of())
                .withGuarantees(Swim.LAB.guarantees().stream()
                        .map(guarantee -> check(guarantee.check(), outcome))
                        .toList());
    }
}
