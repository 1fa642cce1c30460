package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.Points;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code grades.csv}: a head, and a line for each submission. */
final class GradesCsv {

    private GradesCsv() {}

    /** A line for each grade, in that order. */
    static String of(Lab lab, Collection<Grade> grades) {
        Stream<String> items = lab.exercise().items().stream().map(Item::id);
        String head = CsvLine.of(Stream.of(
                        Stream.of("name", "score"), items, Stream.of("bonus", "verdict", "folder", "passed", "reason"))
                .flatMap(cells -> cells)
                .toList());
        return head + grades.stream().map(GradesCsv::row).collect(Collectors.joining());
    }

    private static String row(Grade grade) {
        List<String> cells = new ArrayList<>(List.of(CsvLine.text(grade.name()), points(grade, grade.score())));
        grade.items().forEach(points -> cells.add(points(grade, points)));
        cells.add(points(grade, grade.bonus()));
        cells.addAll(List.of(grade.verdict().name(), grade.folder(), Boolean.toString(grade.passed())));
        cells.add(CsvLine.text(grade.reason()));
        return CsvLine.of(cells);
    }

    /** No points at all where there is no grade: an empty cell is not a zero. */
    private static String points(Grade grade, Points points) {
        return grade.counts() ? points.toString() : "";
    }
}
