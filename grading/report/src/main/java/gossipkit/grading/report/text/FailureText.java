package gossipkit.grading.report.text;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.diagram.Diagram;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.FailureGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One check that did not pass: in full, or in short. */
public final class FailureText {

    /** What a failed essential check means. */
    public static final String ESSENTIAL = "the task scores 0 until this check passes";

    private static final int LINE_CHARS_MAX = 120;
    private static final int REPEATS_MAX = 4;
    private static final int COLUMNS_MIN = 20;

    private final Paint paint;
    private final ReplayCommands commands;
    private final int hintSteps;
    private final int columns;
    private final int commandColumns;

    /**
     * @param paint colours or none
     * @param subject the subject as the user would type it again
     * @param hintSteps how many of a check's hints to show
     */
    public FailureText(Paint paint, String subject, int hintSteps) {
        this(paint, subject, hintSteps, Integer.MAX_VALUE);
    }

    /** For a screen that cuts off longer lines, so that even a command must be split. */
    public FailureText(Paint paint, String subject, int hintSteps, int columns) {
        this(paint, new ReplayCommands(paint.kit(), subject), hintSteps, columns);
    }

    /** For a file. */
    public FailureText(ReplayCommands commands, int hintSteps) {
        this(Paint.PLAIN, commands, hintSteps, Integer.MAX_VALUE);
    }

    private FailureText(Paint paint, ReplayCommands commands, int hintSteps, int columns) {
        this.commandColumns = Math.max(COLUMNS_MIN, columns);
        this.columns = Math.min(commandColumns, paint.columns());
        this.paint = paint;
        this.commands = commands;
        this.hintSteps = hintSteps;
    }

    /** What the rule demands, what happened instead, the run as a diagram, where to look, how to run it again. */
    public String full(CheckReport check) {
        List<String> lines = new ArrayList<>(finding(check));
        lines.addAll(state(check));
        lines.addAll(drawing(check));
        lines.addAll(advice(check));
        return String.join("\n", lines) + "\n";
    }

    /** The check's name and outcome, what the rule demands, and what happened instead. */
    public List<String> finding(CheckReport check) {
        List<String> lines = new ArrayList<>(List.of(head(check)));
        check.message()
                .ifPresent(message -> message.parts()
                        .forEach(part -> lines.addAll(Labelled.lines(part.label(), part.text(), columns))));
        return lines;
    }

    /** The table of what the member held, if there is one. */
    public List<String> state(CheckReport check) {
        return check.state().map(table -> StateText.lines(table, columns)).orElse(List.of());
    }

    boolean showsSeveralHints() {
        return hintSteps > 1;
    }

    /** Its hints, and the command that runs it again. */
    List<String> advice(CheckReport check) {
        List<String> lines = new ArrayList<>();
        List<String> hints = check.hints(hintSteps);
        for (int i = 0; i < hints.size(); i++) {
            lines.addAll(Labelled.lines(hintSteps == 1 ? "hint" : "hint " + (i + 1), hints.get(i), columns));
        }
        lines.addAll(SuspectsText.lines(check.suspects(), hintSteps, columns));
        lines.addAll(replay(check));
        return lines;
    }

    /** The commands that run it again, if there are any. */
    List<String> replay(CheckReport check) {
        return Stream.of(
                        commands.forReader(check).map("    replay    "::concat),
                        commands.forInstructor(check).map("              or as the instructor: "::concat))
                .flatMap(Optional::stream)
                .flatMap(line -> commands.kit().shell().lines(line, commandColumns).stream())
                .toList();
    }

    /** The run as a diagram between two empty lines, if there is one. */
    public List<String> drawing(CheckReport check) {
        return check.diagram().map(this::drawing).orElse(List.of());
    }

    /** A diagram between two empty lines. */
    public List<String> drawing(Diagram diagram) {
        return ("\n" + diagram.text(columns - 2).indent(2) + "\n").lines().toList();
    }

    /** How to get at the hints that are not shown, if one of these checks has any. */
    public Optional<String> furtherHints(List<CheckReport> checks) {
        int steps = checks.stream().mapToInt(CheckReport::hintSteps).max().orElse(0);
        List<String> further = IntStream.rangeClosed(hintSteps + 1, steps)
                .mapToObj(step -> "--hint " + step)
                .toList();
        return Optional.of("  more hints: " + String.join(", then ", further))
                .filter(line -> !further.isEmpty())
                .map(paint::weak);
    }

    String head(CheckReport check) {
        String essential = "essential: " + ESSENTIAL;
        String gap = (check.id() + word(check) + essential).length() + 6 > paint.columns() ? "\n    " : "  ";
        return "  " + paint.strong(check.id()) + "  " + paint.bad(word(check)) + worth(check)
                + (check.essential() ? gap + paint.weak(essential) : "");
    }

    /** A cause in one line: with what was expected and found if that fits, or else with its rule or source line. */
    String brief(FailureGroup group) {
        CheckReport check = group.first();
        String name = "  " + check.id() + "  " + word(check) + worth(check);
        String more =
                group.repeats().isEmpty() ? "" : " (and " + group.repeats().size() + " more like it)";
        String whole = name + ": " + reason(check, Harmless.CHARS_MAX) + more;
        if (check.message().isPresent() && whole.length() <= Math.min(columns, LINE_CHARS_MAX)) {
            return whole;
        }
        Optional<String> place =
                check.message().flatMap(message -> message.failure().place()).map(SuspectsText::name);
        return name
                + group.rule()
                        .map(rule -> ": rule " + rule)
                        .or(() -> place.map(" at "::concat))
                        .orElse("")
                + more;
    }

    /** The other checks that fail for the same cause, the first few by name; no line if there are none. */
    public List<String> repeats(FailureGroup group) {
        return repeats(group, REPEATS_MAX);
    }

    List<String> repeats(FailureGroup group, int namesMax) {
        String names =
                group.repeats().stream().limit(namesMax).map(CheckReport::id).collect(Collectors.joining(", "));
        String rest = group.repeats().size() > namesMax ? ", ..." : "";
        return group.repeatsInWords()
                .map(words -> Labelled.lines("also", words + ": " + names + rest, columns))
                .orElse(List.of());
    }

    /** How to get a failure in full that is only shown in short. */
    Optional<String> howToUnfold(CheckReport check) {
        return commands.forReader(check).map(command -> paint.weak("  to see one in full: " + command));
    }

    /** What was expected and found, in one line of at most {@code charsMax} characters. */
    public static String reason(CheckReport check, int charsMax) {
        return Harmless.line(
                check.message().map(message -> message.inOneLine(charsMax)).orElse(""), charsMax);
    }

    /** What a run of that check shows by passing. */
    public static String whatHeld(CheckReport check) {
        return check.isGuarantee() ? "the guarantee holds in this run" : "no rule is broken";
    }

    /** What came of it, as it is written. */
    public static String word(CheckReport check) {
        return check.isUnwritten() ? "NOT WRITTEN" : check.outcome().name().replace('_', ' ');
    }

    /** What follows the outcome of a weighted check; empty for any other. */
    public static String worth(CheckReport check) {
        return check.worth().map(points -> " (worth " + points + " points)").orElse("");
    }
}
