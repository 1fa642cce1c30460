package gossipkit.grading.mutation;

import gossipkit.grading.core.diagram.Diagram;
import gossipkit.grading.core.lab.Clause;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Message;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.StateTable;
import gossipkit.grading.report.text.FailureText;
import gossipkit.grading.report.text.Paint;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds where the report of one failure disagrees with itself, or cannot be read. */
public final class Contradictions {

    private static final int COLUMNS = 80;
    private static final Pattern ISO_DURATION = Pattern.compile("\\bPT-?\\d[\\d.HM-]*[HMS]\\b");
    private static final Pattern LIST = Pattern.compile("\\[([^\\[\\]]*)]");
    private static final Pattern ABOUT_ORDER = Pattern.compile("order|sort|first|before|shuffle");

    private final Lab lab;
    private final CheckReport check;
    private final Message message;
    private final Failure failure;
    private final List<String> found = new ArrayList<>();

    private Contradictions(Lab lab, CheckReport check) {
        this.lab = lab;
        this.check = check;
        this.message = check.message().orElseThrow();
        this.failure = message.failure();
    }

    /** A line for each contradiction in any failure of a report. */
    public static List<String> in(GradeReport report) {
        Stream<String> inTexts = report.failures().stream()
                .filter(check -> check.message().isPresent())
                .flatMap(check -> in(report.lab(), check).stream())
                .map(contradiction -> report.subject() + ", " + contradiction);
        return Stream.concat(inTexts, MarkedSteps.disagreementsIn(report).stream())
                .toList();
    }

    private static List<String> in(Lab lab, CheckReport check) {
        Contradictions search = new Contradictions(lab, check);
        search.inText();
        if (check.outcome() == Outcome.FAILED && search.failure.rule().isPresent()) {
            search.inClause();
            search.inDifference(search.failure.expected().orElseThrow(), search.failure.found());
            check.state().ifPresent(search::inState);
            check.diagram().ifPresent(search::inDiagram);
        }
        return search.found;
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            found.add(check.id() + ": " + otherwise + "\n" + message.text());
        }
    }

    private void inText() {
        String text = new FailureText(Paint.PLAIN, "mine", 1, COLUMNS).full(check);
        require(!ISO_DURATION.matcher(text).find(), "a duration is not in ms");
        require(StandardCharsets.US_ASCII.newEncoder().canEncode(text), "a terminal may print a letter as ?");
        require(message.parts().stream().allMatch(part -> !part.text().isBlank()), "a part is empty");
    }

    private void inClause() {
        Optional<Clause> clause = failure.clause().flatMap(lab::clause);
        require(clause.isPresent(), "the lab has no clause " + failure.clause().orElse(""));
        clause.ifPresent(broken -> {
            require(message.text().contains(broken.sentence()), "the sentence is not that of the clause");
            require(check.hints().get(0).startsWith(broken.hints().get(0)), "the hint is not that of the clause");
        });
    }

    private void inDifference(String expected, String actual) {
        require(!expected.equals(actual) && !expected.endsWith(": " + actual), "expected and found print alike");
        List<String> wanted = lastList(expected);
        List<String> given = lastList(actual);
        boolean isChoice = expected.contains(" of [");
        boolean orderAlone =
                !isChoice && !wanted.equals(given) && sorted(wanted).equals(sorted(given));
        require(
                !orderAlone || ABOUT_ORDER.matcher(message.clause().orElse("")).find(),
                "only the order differs, and the clause demands none");
    }

    private static List<String> lastList(String text) {
        return LIST.matcher(text)
                .results()
                .reduce((earlier, later) -> later)
                .map((MatchResult list) -> List.of(list.group(1).split(", ")))
                .orElse(List.of());
    }

    private static List<String> sorted(List<String> texts) {
        return texts.stream().sorted().toList();
    }

    private void inState(StateTable table) {
        for (StateTable.Entry entry : table.entries()) {
            if (entry.cells().size() == 2) {
                String held = entry.cells().get(0);
                String should = entry.cells().get(1);
                require(
                        entry.differs() != held.equals(should),
                        "the mark of " + entry.name() + " does not fit its cells");
                require(
                        !isNamedAsWrong(entry.name(), should),
                        "\"should hold\" has the wrong value of " + entry.name() + ": " + should);
            }
        }
    }

    /** Whether "found" is just that value, and "expected" has another one for the same name in the state. */
    private boolean isNamedAsWrong(String name, String value) {
        String bare = name.substring(name.lastIndexOf(' ') + 1);
        String expected = failure.expected().orElseThrow();
        return !value.isEmpty()
                && !expected.contains("returned")
                && Stream.of(value, bare + " " + value).anyMatch(failure.found()::equals)
                && Pattern.compile("\\b" + Pattern.quote(bare) + "\\b")
                        .matcher(expected)
                        .find()
                && !expected.contains(value);
    }

    private void inDiagram(Diagram diagram) {
        require(
                diagram.rows().isEmpty() || diagram.rows().stream().anyMatch(row -> row.lastCall()),
                "the last call is not drawn");
        require(
                diagram.rowsInAll() > Diagram.WHOLE_ROWS_MAX
                        || diagram.rows().stream().allMatch(row -> row.leftOutBefore() == 0),
                "a short run is not drawn whole");
    }
}
