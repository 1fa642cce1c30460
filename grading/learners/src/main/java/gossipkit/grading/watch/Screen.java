package gossipkit.grading.watch;

import static gossipkit.grading.watch.LineWrap.wrapped;

import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.report.text.FailureText;
import gossipkit.grading.report.text.ItemTable;
import gossipkit.grading.report.text.NotGraded;
import gossipkit.grading.report.text.OpenTodos;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.PrintedText;
import gossipkit.grading.report.text.TextReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jline.terminal.Size;

/**
 * What there is to see, as lines: the items, then one failure in full or why there is no grade, then what is done now.
 *
 * @param subject the subject as the user would type it again
 * @param paint colours or none
 */
record Screen(String subject, Paint paint) {

    /** The width of a usual terminal. */
    static final int COLUMNS = 80;

    private static final String EARLIER = "before this save";

    private static final List<String> STUCK = List.of(
            "",
            "  The call that hung is still running and slows everything down: quit and start again.",
            "  From now on, each save runs in a separate process, which can be stopped.");

    /** All that there is to say beside the items, where no window tells its width. */
    List<String> afterItems(Standing standing) {
        return wrapped(joined(body(standing, COLUMNS), score(standing.grades()), foot(standing)), COLUMNS);
    }

    /**
     * All of it, or as much of it as fits: full items go first, then all items but that of the failure and what is not
     * written yet, then the beginning of the diagram. The key for more goes through all of it, page by page.
     *
     * @param size of the window
     */
    List<String> lines(Standing standing, Size size) {
        Grades grades = standing.grades();
        int columns = size.getColumns();
        List<String> foot =
                wrapped(joined(foot(standing), List.of(paint.weak("  " + Key.legend(standing.terms())))), columns);
        int room = Math.max(0, size.getRows() - foot.size());
        List<String> body = body(standing, columns);
        List<String> whole = wrapped(joined(items(standing, grades.items()), body), columns);
        List<String> all = joined(
                whole.size() <= room
                        ? whole
                        : page(whole, standing.page(), room).orElseGet(() -> fitting(standing, columns, room)),
                foot);
        return all.subList(Math.max(0, all.size() - size.getRows()), all.size());
    }

    /** After the last page comes the short form again. */
    private Optional<List<String>> page(List<String> whole, int presses, int room) {
        int height = Math.max(1, room - 1);
        int pages = (whole.size() + height - 1) / height;
        int page = presses % (pages + 1);
        if (page == 0) {
            return Optional.empty();
        }
        List<String> shown = whole.subList((page - 1) * height, Math.min(whole.size(), page * height));
        return Optional.of(joined(shown, List.of(paint.weak("  page " + page + " of " + pages + ": press m"))));
    }

    private List<String> fitting(Standing standing, int columns, int room) {
        Grades grades = standing.grades();
        List<ItemReport> notFull =
                grades.items().stream().filter(item -> !item.isFull()).toList();
        return Stream.of(joined(items(standing, notFull), body(standing, columns)), inShort(standing, columns, true))
                .map(lines -> wrapped(lines, columns))
                .filter(lines -> lines.size() <= room)
                .findFirst()
                .or(() -> tight(standing, columns, room))
                .orElseGet(() -> beginning(standing, columns, room));
    }

    private Optional<List<String>> tight(Standing standing, int columns, int room) {
        Grades grades = standing.grades();
        return standing.shown().filter(check -> grades.refusal().isEmpty()).flatMap(check -> {
            List<String> head =
                    wrapped(joined(List.of(title(standing) + position(standing, check)), score(grades)), columns);
            return new CompactFailureView(check, standing.hints(), paint, columns)
                    .lines(room - head.size())
                    .map(failure -> joined(head, failure));
        });
    }

    /** The failure without its diagram, as far as it fits. */
    private List<String> beginning(Standing standing, int columns, int room) {
        List<String> lines = wrapped(inShort(standing, columns, false), columns);
        int kept = Math.min(lines.size(), Math.max(0, room - 1));
        return joined(lines.subList(0, kept), List.of(paint.weak("  ... press m for more")));
    }

    private List<String> items(Standing standing, List<ItemReport> shown) {
        Grades grades = standing.grades();
        List<String> lines = new ArrayList<>(List.of(title(standing), ""));
        lines.addAll(rows(grades, shown));
        if (shown.size() < grades.items().size()) {
            lines.add("  and " + (grades.items().size() - shown.size()) + " in full");
        }
        lines.addAll(score(grades));
        return lines;
    }

    private String title(Standing standing) {
        return paint.strong("Gossip Kit") + "  watches "
                + standing.grades()
                        .newest()
                        .map(report -> TextReport.withLab(subject, report.lab()))
                        .orElse(subject)
                + standing.terms().heading().map(course -> ", " + course).orElse("");
    }

    private List<String> rows(Grades grades, List<ItemReport> shown) {
        return new ItemTable(paint)
                .lines(shown, item -> grades.fresh().contains(item.item()) ? "" : EARLIER + ": ")
                .lines()
                .toList();
    }

    /** With the item of the failure alone, and the failure alone if there is one. */
    private List<String> inShort(Standing standing, int columns, boolean drawn) {
        Grades grades = standing.grades();
        Optional<CheckReport> shown =
                standing.shown().filter(check -> grades.refusal().isEmpty());
        List<ItemReport> item = grades.items().stream()
                .filter(one -> shown.filter(one.checks()::contains).isPresent())
                .toList();
        List<String> body = shown.isEmpty()
                ? body(standing, columns)
                : failure(standing, columns, drawn).lines().toList();
        return joined(List.of(title(standing)), rows(grades, item), score(grades), body);
    }

    /** Known as soon as each item was graded once. */
    private List<String> score(Grades grades) {
        return grades.newest()
                .filter(GradeReport::isOfWholeLab)
                .map(report -> score(report, grades.fresh()).lines().toList())
                .orElse(List.of());
    }

    /** A sum with old parts is no score, and neither passes nor fails. */
    private String score(GradeReport report, Set<Item> fresh) {
        long old = report.items().stream()
                .filter(item -> !fresh.contains(item.item()))
                .count();
        if (old == 0 && report.guarantees().size() < report.lab().guarantees().size()) {
            return "  score " + report.score() + " of " + report.maxScore() + ": the guarantees are not judged yet"
                    + TextReport.markBelow(report);
        }
        return old == 0
                ? TextReport.score(report, paint)
                : "  score " + paint.bad("out of date") + " (" + report.score() + "): " + old + " of "
                        + report.items().size() + " tasks not graded since this save";
    }

    private List<String> body(Standing standing, int columns) {
        Grades grades = standing.grades();
        String text = grades.refusal()
                .map(refusal -> "\n" + paint.bad(NotGraded.text(refusal)) + "\n")
                .orElseGet(() -> failure(standing, columns, true)
                        + grades.newest()
                                .map(report -> OpenTodos.text(report, grades.fresh()::contains, paint))
                                .orElse("")
                        + PrintedText.of(grades.newest()
                                .map(report -> report.diagnosis().printedElsewhere())
                                .orElse("")));
        return text.lines().toList();
    }

    private String failure(Standing standing, int columns, boolean drawn) {
        FailureText text = new FailureText(paint, subject, standing.hints(), columns);
        return standing.shown()
                .map(check ->
                        "\n" + position(standing, check) + "\n" + text.full(drawn ? check : check.withoutDiagram()))
                .orElse("");
    }

    private String position(Standing standing, CheckReport check) {
        Grades grades = standing.grades();
        return paint.weak("  failure " + (standing.position() + 1) + " of "
                        + grades.failures().size())
                + (grades.fresh().contains(grades.itemOf(check)) ? "" : ", " + paint.bad("from " + EARLIER));
    }

    private List<String> foot(Standing standing) {
        return joined(standing.stuck() ? STUCK : List.of(), List.of("", "  " + paint.strong(standing.activity())));
    }

    @SafeVarargs
    @SuppressWarnings("varargs")
    private static List<String> joined(List<String>... parts) {
        return Stream.of(parts).flatMap(List::stream).toList();
    }
}
