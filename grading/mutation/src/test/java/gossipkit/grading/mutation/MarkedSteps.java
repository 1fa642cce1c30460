package gossipkit.grading.mutation;

import gossipkit.grading.core.diagram.Diagram;
import gossipkit.grading.core.diagram.Drawing;
import gossipkit.grading.core.diagram.Step;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.GradeReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds where a diagram marks another step than the failure's text blames. The grader records the step as a fact, so
 * this oracle goes the other way, and reads the calls and times out of the text.
 */
public final class MarkedSteps {

    private static final Pattern THROWS = Pattern.compile("^(\\w+)\\((\\w*)[^)]*\\) of .* threw ");
    private static final Pattern TICK_AT = Pattern.compile("the tick at (\\d+) ms");
    private static final Pattern CALL_AT = Pattern.compile("in a call of (\\w+) at (\\d+) ms");
    private static final Pattern DECLARED_AT = Pattern.compile("^at (\\d+) ms, (\\w+) (declared|dropped) ");
    private static final Pattern TIMER_BETWEEN = Pattern.compile("from a timer between (\\d+) and (\\d+) ms");
    private static final Pattern OF_TICK = Pattern.compile("from tick\\(\\)|of a tick\\b|in the (first )?tick\\b");
    private static final Pattern OF_LAST_CALL = Pattern.compile("from the last call");
    private static final Pattern QUERY = Pattern.compile("^values that (read\\(\\)) of (\\w+) returns");
    private static final Pattern OF_MANY_STEPS = Pattern.compile(
            "\\b(in|of) (the next |one of )?\\d\\d+ (ticks|periods|probes|passes|runs|announcements)\\b|in round \\d");
    private static final Pattern FOUND_REPORT = Pattern.compile("MembershipChange\\((\\w+), ([A-Z]+), ([A-Z]+)\\)");

    private final Lab lab;
    private final CheckReport check;
    private final Diagram diagram;
    private final List<Marked> marked;
    private final List<String> disagreements = new ArrayList<>();

    private record Marked(int row, long at, boolean isCall, String text) {}

    private MarkedSteps(Lab lab, CheckReport check) {
        this.lab = lab;
        this.check = check;
        this.diagram = check.diagram().orElseThrow();
        List<Step> steps = new Drawing(diagram).steps();
        this.marked = IntStream.range(0, steps.size())
                .filter(row -> steps.get(row).breaksRule())
                .mapToObj(row -> new Marked(
                        row,
                        diagram.rows().get(row).at(),
                        !steps.get(row).call().isEmpty(),
                        steps.get(row).title()))
                .toList();
    }

    /** A line for each disagreement in any failure of a report. */
    public static List<String> disagreementsIn(GradeReport report) {
        return Stream.concat(report.allFailures().stream(), report.unmetGuarantees().stream())
                .filter(check -> check.message().isPresent() && check.diagram().isPresent())
                .flatMap(check -> new MarkedSteps(report.lab(), check).compare().stream())
                .map(disagreement -> report.subject() + ", " + disagreement)
                .toList();
    }

    private List<String> compare() {
        Failure failure = check.message().orElseThrow().failure();
        String expected = failure.expected().orElse("");
        // Further lines have drawings, or a possible cause from another run.
        String found = failure.found().lines().findFirst().orElse("");

        require(!marked.isEmpty(), "nothing is marked");
        require(
                diagram.text().lines().filter(line -> line.startsWith("=>")).count() == marked.size(),
                "the text marks other rows than the page");
        each(THROWS, found, this::requireThrower);
        each(TICK_AT, expected, tick -> requireCall(time(tick, 1), "tick("));
        each(CALL_AT, found, call -> requireCall(time(call, 2), call.group(1)));
        each(DECLARED_AT, found, call -> requireCall(time(call, 1), call.group(2)));
        each(OF_TICK, expected, _ -> requireCall(_ -> true, "tick("));
        each(QUERY, expected, query -> requireCall(_ -> true, query.group(2) + ": " + query.group(1)));
        each(OF_LAST_CALL, expected, _ -> requireLastCall());
        each(TIMER_BETWEEN, expected, this::requireWithin);
        each(OF_MANY_STEPS, expected, _ -> require(!marksCall(), "one call is blamed for many steps"));
        each(FOUND_REPORT, marksCall() ? found : "", this::requireReport);
        return disagreements;
    }

    private static void each(Pattern phrase, String text, Consumer<MatchResult> demand) {
        phrase.matcher(text).results().forEach(demand);
    }

    private static LongPredicate time(MatchResult phrase, int group) {
        return at -> at == Long.parseLong(phrase.group(group));
    }

    private boolean marksCall() {
        return marked.stream().anyMatch(Marked::isCall);
    }

    private void requireCall(LongPredicate when, String words) {
        require(
                marked.stream()
                                .anyMatch(row ->
                                        row.isCall() && when.test(row.at()) && containsIgnoringCase(row.text(), words))
                        && marked.stream().allMatch(row -> when.test(row.at())),
                "the mark is not on \"" + words + "\" at that time");
    }

    /** A diagram writes the kind {@code PROPOSE} as {@code Propose}. */
    private static boolean containsIgnoringCase(String text, String words) {
        return text.toLowerCase(Locale.ROOT).contains(words.toLowerCase(Locale.ROOT));
    }

    private void requireLastCall() {
        require(
                marksCall() && diagram.rows().get(marked.getFirst().row()).lastCall(),
                "the mark is not on the last call");
    }

    /** A diagram in milliseconds has no rows for queries. A message's row names only its kind. */
    private void requireThrower(MatchResult call) {
        boolean isQuery = lab.parts().stream().anyMatch(part -> part.queries().contains(call.group(1)));
        if (diagram.unit().equals(Diagram.CALLS) || !isQuery) {
            requireCall(_ -> true, call.group(1).equals("handleMessage") ? call.group(2) : call.group(1));
        }
    }

    private void requireWithin(MatchResult times) {
        long from = Long.parseLong(times.group(1));
        long to = Long.parseLong(times.group(2));
        require(marked.stream().allMatch(row -> row.at() >= from && row.at() <= to), "the mark is outside the wait");
    }

    private void requireReport(MatchResult report) {
        String change = report.group(2) + " -> " + report.group(3);
        require(marked.stream().anyMatch(row -> row.text().contains(change)), "no marked call reports " + change);
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            disagreements.add(check.id() + ": " + otherwise + "\n"
                    + check.message().orElseThrow().text() + "\n" + diagram.text());
        }
    }
}
