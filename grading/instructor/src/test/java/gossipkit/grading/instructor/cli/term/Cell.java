package gossipkit.grading.instructor.cli.term;

import java.util.List;
import java.util.Optional;

/** One thing that a teacher types about a learner, in the table of that option. */
record Cell(String option, String column, int value) {

    /** Two values for each column, so that pairs also contradict each other. An extension is in hours. */
    static final List<Cell> ALL = List.of(
            new Cell("adjust", "points", 3),
            new Cell("adjust", "points", -7),
            new Cell("adjust", "mark", 77),
            new Cell("adjust", "mark", 41),
            new Cell("adjust", "days", 0),
            new Cell("adjust", "days", 1),
            new Cell("adjust", "until", 24),
            new Cell("adjust", "until", 72),
            new Cell("late", "days", 2));

    static Optional<Integer> first(String column, List<Cell> cells) {
        return cells.stream()
                .filter(cell -> cell.column.equals(column))
                .map(Cell::value)
                .findFirst();
    }

    String header() {
        return option.equals("late") ? "name,days" : "name,days,until,points,mark,reason";
    }

    String row(String name, Term term) {
        return name
                + switch (column) {
                    case "days" -> "," + value;
                    case "until" -> ",," + Term.format(term.deadline.plusHours(value), "yyyy-MM-dd HH:mm");
                    case "points" -> ",,," + value + ",,style";
                    default -> ",,,," + value + ",oral exam";
                };
    }

    /** Whether the kit may refuse the two for one learner. */
    boolean contradicts(Cell other) {
        boolean twice = column.equals(other.column) && !column.equals("points");
        return twice && option.equals(other.option)
                || List.of(column, other.column).containsAll(List.of("days", "until"));
    }

    @Override
    public String toString() {
        return "--" + option + " " + column + "=" + value;
    }
}
