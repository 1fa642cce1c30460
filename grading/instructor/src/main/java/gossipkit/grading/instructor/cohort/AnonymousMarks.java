package gossipkit.grading.instructor.cohort;

import gossipkit.grading.core.result.Points;
import gossipkit.grading.instructor.classroom.Gradebook.Problem;
import gossipkit.grading.instructor.classroom.MarkSheet;
import gossipkit.grading.instructor.classroom.MarkSheet.Author;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The marks for a report that must not name learners. */
final class AnonymousMarks {

    private AnonymousMarks() {}

    /** The sheet without names. Both lists have the same submissions in the same order. */
    static MarkSheet of(MarkSheet marks, List<Entry> named, List<Entry> numbered) {
        Map<String, List<Author>> hidden = new HashMap<>();
        for (int index = 0; index < named.size(); index++) {
            String number = numbered.get(index).name();
            hidden.put(
                    number,
                    marks.authorsOf(named.get(index).name()).stream()
                            .map(author -> new Author(number, author.mark(), author.written()))
                            .toList());
        }
        MarkSheet ofGrades = of(numbered);
        return new MarkSheet(ofGrades.problems(), ofGrades.zeros(), List.of(), hidden, marks.passes());
    }

    /** The sheet that follows from the grades alone. */
    static MarkSheet of(List<Entry> entries) {
        return new MarkSheet(
                entries.stream()
                        .filter(entry -> !entry.counts())
                        .map(AnonymousMarks::problem)
                        .toList(),
                entries.stream()
                        .filter(entry -> entry.counts() && entry.score().equals(Points.ZERO))
                        .map(AnonymousMarks::problem)
                        .toList(),
                List.of(),
                Map.of(),
                Optional.empty());
    }

    private static Problem problem(Entry entry) {
        return new Problem(entry.name(), entry.isGraded() ? "the checks give no points" : entry.whyNoGrade());
    }
}
