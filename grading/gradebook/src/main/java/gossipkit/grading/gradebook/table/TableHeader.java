package gossipkit.grading.gradebook.table;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.UsageError;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The header line of a table. Finding it also chooses among the {@link CellGrid}s that a file can be split into.
 *
 * @param index of the header among the grid's lines; -1 if the file has none
 */
record TableHeader(CellGrid grid, int index, List<String> names) {

    /** How many lines may stand above the header. */
    static final int TITLE_LINES_MAX = 50;

    private static final int QUOTE_CHARS_MAX = 200;

    /** A longer cell names no column, and would be slow to normalise. */
    private static final int NAME_CHARS_MAX = 1_000;

    /** Finds the line, in all grids, that names most of the layout. Refuses a missing column or an unclear sheet. */
    static TableHeader find(List<CellGrid> grids, TableLayout layout) {
        List<TableHeader> found =
                grids.stream().flatMap(grid -> bestOf(grid, layout).stream()).toList();
        if (found.isEmpty()) {
            return assumeDefaultHeader(grids, layout);
        }
        requireOneSheet(found.stream()
                .filter(header -> layout.missingIn(header.keys()).isEmpty())
                .map(TableHeader::grid)
                .toList());
        TableHeader best = Collections.max(found, byColumns(layout).thenComparing(header -> header.names.size()));
        best.grid.requireComplete();
        List<Column> missing = layout.missingIn(best.keys());
        if (!missing.isEmpty()) {
            throw new UsageError(best.place() + ": there is no column \""
                    + missing.get(0).name() + "\" in " + quoted(best.names) + ": " + layout.advice());
        }
        return best;
    }

    private static Optional<TableHeader> bestOf(CellGrid grid, TableLayout layout) {
        return IntStream.range(0, Math.min(grid.lines().size(), TITLE_LINES_MAX))
                .mapToObj(index -> new TableHeader(
                        grid, index, List.copyOf(grid.lines().get(index).cells())))
                .filter(header -> layout.columnsNamedIn(header.keys()) > 0)
                .max(byColumns(layout));
    }

    private static Comparator<TableHeader> byColumns(TableLayout layout) {
        return Comparator.comparing(
                        (TableHeader header) -> layout.missingIn(header.keys()).isEmpty())
                .thenComparing(header -> layout.columnsNamedIn(header.keys()));
    }

    /** Without a header, the correct separator is the one that puts fitting values into the most rows. If none does, the limit of columns may have hidden the header. */
    private static TableHeader assumeDefaultHeader(List<CellGrid> grids, TableLayout layout) {
        if (layout.values().isEmpty()) {
            throw noHeader(
                    Collections.max(
                            grids,
                            Comparator.comparing(CellGrid::isTooWide)
                                    .thenComparing(grid -> grid.lines().size())),
                    layout);
        }
        requireOneSheet(grids);
        CellGrid best = Collections.max(
                grids,
                Comparator.comparing((CellGrid grid) -> countFittingLines(grid, layout))
                        .thenComparing(grid -> grid.isTooWide() && countFittingLines(grid, layout) == 0)
                        .thenComparing(CellGrid::isComplete)
                        .thenComparing(TableHeader::firstColumnChars, Comparator.reverseOrder()));
        best.requireComplete();
        List<String> names = new ArrayList<>(Collections.nCopies(emptyLeftColumns(best), ""));
        names.addAll(layout.defaultHeader());
        return new TableHeader(best, -1, names);
    }

    private static UsageError noHeader(CellGrid grid, TableLayout layout) {
        grid.requireComplete();
        String found = grid.lines().isEmpty()
                ? " is empty"
                : " has no header that the kit knows (it begins with "
                        + quoted(grid.lines().get(0).cells()) + ")";
        return new UsageError(grid.source() + found + ": " + layout.advice());
    }

    private static long countFittingLines(CellGrid grid, TableLayout layout) {
        int firstValue = emptyLeftColumns(grid) + 1;
        return grid.lines().stream()
                .filter(line -> IntStream.range(0, layout.values().size())
                        .allMatch(i -> fits(layout.values().get(i), line.cell(firstValue + i))))
                .count();
    }

    private static boolean fits(Column column, String cell) {
        return column.kind() == Column.Kind.NUMBER ? CellNumbers.parse(cell).isPresent() : !cell.isEmpty();
    }

    /** Of two equally good separators, the one that splits earlier wins. */
    private static long firstColumnChars(CellGrid grid) {
        int firstColumn = emptyLeftColumns(grid);
        return grid.lines().stream()
                .mapToLong(line -> line.cell(firstColumn).length())
                .sum();
    }

    private static int emptyLeftColumns(CellGrid grid) {
        return grid.lines().stream()
                .mapToInt(line ->
                        (int) line.cells().stream().takeWhile(String::isEmpty).count())
                .min()
                .orElse(0);
    }

    private static void requireOneSheet(List<CellGrid> grids) {
        if (grids.size() > 1 && grids.get(0).separator().isEmpty()) {
            throw new UsageError("several sheets could be the table ("
                    + grids.stream().limit(3).map(CellGrid::source).collect(Collectors.joining("; "))
                    + "): save the right one as a file of its own");
        }
    }

    private static String quoted(List<String> cells) {
        return "\"" + Harmless.line(String.join(", ", cells), QUOTE_CHARS_MAX) + "\"";
    }

    /** Refuses tables that were joined although their columns differ: values would be read from the wrong ones. */
    void requireNoOther(TableLayout layout) {
        List<String> own = keys().subList(0, Table.widthOf(names));
        for (int line = 0; line < grid.lines().size(); line++) {
            TableHeader other =
                    new TableHeader(grid, line, grid.lines().get(line).cells());
            List<String> keys = other.keys().subList(0, Table.widthOf(other.names));
            if (layout.columnsNamedIn(keys) > 1 && layout.missingIn(keys).isEmpty() && !keys.equals(own)) {
                throw new UsageError(other.place() + ": the header " + quoted(other.names) + " differs from "
                        + quoted(names) + ": keep one of them, and put all values into its columns");
            }
        }
    }

    List<String> keys() {
        return names.stream()
                .map(name -> name.length() > NAME_CHARS_MAX ? name : NormalizedWords.key(name))
                .toList();
    }

    String place() {
        return index < 0 ? grid.source() : grid.place(grid.lines().get(index).number());
    }
}
