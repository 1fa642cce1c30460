package gossipkit.grading.instructor.cli.term;

import gossipkit.grading.instructor.cli.term.Term.Student;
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

    /** Tells the model what this cell says. Of two that disagree, the one in --adjust or the earlier one counts. */
    void applyTo(Student student, MarkModel model) {
        switch (column) {
            case "points" -> student.corrections.add(value);
            case "mark" -> student.mark = student.mark.or(() -> Optional.of(value));
            case "until" ->
                student.extension = Optional.of(model.course().deadline().plusHours(value));
            default -> {
                if (option.equals("adjust") || value > 0 || model.acceptsLateCommits()) {
                    student.days = student.days.or(() -> Optional.of(value));
                }
            }
        }
    }

    boolean isLateDays() {
        return column.equals("days") && value > 0;
    }

    String header() {
        return option.equals("late") ? "name,days" : "name,days,until,points,mark,reason";
    }

    String row(String name, Course course) {
        return name
                + switch (column) {
                    case "days" -> "," + value;
                    case "until" -> ",," + Term.format(course.deadline().plusHours(value), "yyyy-MM-dd HH:mm");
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
