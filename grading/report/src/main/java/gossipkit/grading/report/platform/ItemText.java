package gossipkit.grading.report.platform;

import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.report.text.FailureText;
import gossipkit.grading.report.text.OpenTodos;
import gossipkit.grading.report.text.ReplayCommands;
import java.util.List;

/** What came of one item, for a box of its own: how many checks failed, why, and what is not written yet. */
final class ItemText {

    private final FailureText failures;

    /**
     * @param commands how its readers repeat a run
     * @param hintSteps how many of a check's hints to show
     */
    ItemText(ReplayCommands commands, int hintSteps) {
        this.failures = new FailureText(commands, hintSteps);
    }

    /**
     * With each failure in full. What does not fit into so many bytes is left out whole, and counted. The first failure
     * gives up its diagram instead, if that is enough.
     */
    String inFull(ItemReport item, int bytesMax) {
        StringBuilder text = new StringBuilder(start(item));
        Room room = new Room(bytesMax);
        List<CheckReport> checks = item.writtenFailures();
        for (CheckReport check : checks) {
            String full = "\n" + failures.full(check);
            boolean needsCut = check == checks.getFirst() && !room.holds(full);
            text.append(room.take(needsCut ? "\n" + failures.full(check.withoutDiagram()) : full));
        }
        return text + room.note() + notWritten(item);
    }

    private static String start(ItemReport item) {
        int checks = item.checks().size();
        String passed = checks == 1 ? "its one check passed" : "all " + checks + " checks passed";
        return (item.remark().isEmpty() ? passed : item.remark()) + "\n";
    }

    private static String notWritten(ItemReport item) {
        List<String> todos = OpenTodos.lines(item.failures());
        return todos.isEmpty() ? "" : "\n  Not written yet: where the checks stop\n" + String.join("\n", todos) + "\n";
    }
}
