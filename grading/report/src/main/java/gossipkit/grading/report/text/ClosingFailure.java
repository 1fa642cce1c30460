package gossipkit.grading.report.text;

import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.Message;
import gossipkit.grading.core.result.Outcome;
import java.util.ArrayList;
import java.util.List;

/** Formats the failure that a grade prints last, to fit a terminal: diagram, message, hint and replay command. */
record ClosingFailure(Paint paint, String subject, int hintSteps, CheckCatalogue checks) {

    /** Leaves room on a terminal of 24 rows for the next task, the score and the shell's prompt. */
    private static final int ROWS_MAX = 18;

    private static final int DIAGRAM_ROWS_MAX = 16;

    /** @param moreRows how many rows follow the failure, besides those for which {@link #ROWS_MAX} leaves room */
    String text(CheckReport check, int moreRows) {
        int columns = paint.columns();
        FailureText failure = new FailureText(paint, subject, hintSteps);
        List<String> lines = new ArrayList<>(check.diagram()
                .filter(run -> !isStatisticalFailure(check))
                .map(run -> failure.drawing(run.end(DIAGRAM_ROWS_MAX, columns - 2)))
                .orElse(List.of("")));
        lines.addAll(failure.state(check));
        lines.addAll(SuspectsText.lines(check.suspects(), hintSteps, columns));
        lines.add(failure.head(check));

        List<String> hintAndReplay = new ArrayList<>();
        List<String> hints = check.hints(hintSteps);
        if (!hints.isEmpty()) {
            hintAndReplay.addAll(
                    Labelled.lines(hintSteps == 1 ? "hint" : "hint " + hints.size(), hints.getLast(), columns));
        }
        hintAndReplay.addAll(failure.replay(check));
        int room = ROWS_MAX
                - moreRows
                - hintAndReplay.stream()
                        .mapToInt(line -> (line.length() - 1) / columns + 1)
                        .sum();
        check.message().ifPresent(message -> lines.addAll(fitToRows(message, room)));
        lines.addAll(hintAndReplay);
        return String.join("\n", lines) + "\n";
    }

    /** Whether a statistical check of one member has failed. It gets no diagram, since no single step is wrong. */
    private boolean isStatisticalFailure(CheckReport check) {
        return check.alone()
                && check.outcome() == Outcome.FAILED
                && checks.check(check.id()).filter(CheckInfo::involvesChance).isPresent();
    }

    /** Shortens the longest parts until all fit. */
    private List<String> fitToRows(Message message, int room) {
        List<String> lines = List.of();
        for (int rows = ROWS_MAX; rows > 1 && (lines.isEmpty() || lines.size() > room); rows--) {
            lines = new ArrayList<>();
            for (Message.Part part : message.parts()) {
                lines.addAll(shortened(Labelled.lines(part.label(), part.text(), paint.columns()), rows));
            }
        }
        return lines;
    }

    private List<String> shortened(List<String> part, int rows) {
        if (part.size() <= rows) {
            return part;
        }
        List<String> lines = new ArrayList<>(part.subList(0, rows - 1));
        lines.addAll(Labelled.lines("", "... --all-failures shows the rest", paint.columns()));
        return lines;
    }
}
