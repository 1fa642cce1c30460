package gossipkit.tests.sketch.model;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Draws rows of filter bits or registers as text, for a failure in the lab "sketch". Cells form groups under one
 * number, and groups form parts, each a line wide. Long rows show only the parts with marks (^).
 *
 * <pre>
 * bit       0        8        16
 * expected  .....#.. .....#.. ...#
 * found     .....#.. ........ ...#
 *                         ^
 * </pre>
 */
final class RowDiagram {

    private static final int PARTS_MAX = 2;
    private static final int LABEL_WIDTH = 10;

    private final String unit;
    private final int cells;
    private final int cellsPerGroup;
    private final int cellsPerPart;
    private final int groupWidth;
    private final Map<String, IntFunction<String>> rows = new LinkedHashMap<>();

    private RowDiagram(String unit, int cells, int cellsPerGroup, int groupsPerPart, int groupWidth) {
        this.unit = unit;
        this.cells = cells;
        this.cellsPerGroup = cellsPerGroup;
        this.cellsPerPart = cellsPerGroup * groupsPerPart;
        this.groupWidth = groupWidth;
    }

    static RowDiagram ofBits(int count) {
        return new RowDiagram("bit", count, Byte.SIZE, 6, Byte.SIZE + 1);
    }

    static RowDiagram ofRegisters(int count) {
        int width = Math.max(2, Integer.toString(count - 1).length()) + 1;
        return new RowDiagram("register", count, 1, width > 4 ? 8 : 16, width);
    }

    RowDiagram row(String label, BitSet bits) {
        rows.put(label, bit -> bits.get(bit) ? "#" : ".");
        return this;
    }

    RowDiagram row(String label, byte[] ranks) {
        rows.put(label, register -> ranks[register] == 0 ? "." : Byte.toString(ranks[register]));
        return this;
    }

    /** Renders the rows, with a line break before each line. If no cell is marked, shows the start of the rows. */
    String marking(IntPredicate marked) {
        List<Integer> parts = IntStream.range(0, cells)
                .filter(marked)
                .map(cell -> cell - cell % cellsPerPart)
                .distinct()
                .boxed()
                .toList();
        StringBuilder text = new StringBuilder();
        for (int first : parts.isEmpty() ? List.of(0) : parts.subList(0, Math.min(PARTS_MAX, parts.size()))) {
            text.append(line(unit, first, cell -> cell % cellsPerGroup == 0 ? Integer.toString(cell) : ""));
            rows.forEach((label, row) -> text.append(line(label, first, row)));
            text.append(line("", first, cell -> marked.test(cell) ? "^" : " "));
        }
        return text + (parts.size() > PARTS_MAX ? "\nand more further on" : "");
    }

    private String line(String label, int first, IntFunction<String> cellText) {
        StringBuilder line = new StringBuilder("\n").append(label);
        for (int cell = first; cell < Math.min(cells, first + cellsPerPart); cell++) {
            if (cell % cellsPerGroup == 0) {
                int column = 1 + LABEL_WIDTH + (cell - first) / cellsPerGroup * groupWidth;
                line.append(" ".repeat(column - line.length()));
            }
            line.append(cellText.apply(cell));
        }
        return line.toString().stripTrailing();
    }
}
