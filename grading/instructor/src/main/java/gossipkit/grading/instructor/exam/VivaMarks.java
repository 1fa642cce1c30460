package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.report.text.Columns;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Marks the answers of a class. A file of answers finds its viva by the code in it, whatever the file is called. */
public final class VivaMarks {

    private final Set<Reply> unused;
    private final List<List<String>> rows = new ArrayList<>();
    private boolean allPassed = true;

    /** @param replies all that were handed in */
    public VivaMarks(Set<Reply> replies) {
        unused = new LinkedHashSet<>(replies);
        rows.add(List.of("name", "right", "passed", "remark"));
    }

    /** Marks the answers to that viva. */
    public void add(Viva viva) {
        String code = viva.code();
        List<Reply> own =
                unused.stream().filter(reply -> reply.code().equals(code)).toList();
        own.forEach(unused::remove);
        if (own.size() != 1) {
            addWithoutMark(
                    viva.name(), own.isEmpty() ? "no answers" : "several files with different answers: keep one");
            return;
        }
        List<String> mistakes = viva.mistakes(own.get(0));
        int right = Viva.QUESTIONS - mistakes.size();
        boolean passed = right >= Viva.PASS_MARK;
        allPassed &= passed;
        rows.add(List.of(
                CsvLine.text(viva.name()),
                Integer.toString(right),
                Boolean.toString(passed),
                String.join("; ", mistakes)));
    }

    /** Lists somebody whose viva cannot be marked. */
    public void addWithoutMark(String name, String why) {
        allPassed = false;
        rows.add(List.of(CsvLine.text(name), "", "", CsvLine.text(why)));
    }

    /** Whether everybody has a mark that passes. */
    public boolean allPassed() {
        return allPassed;
    }

    /** For the screen, with the answers that belong to nobody. */
    public String text() {
        return new Columns(Set.of(1)).text(rows)
                + unused.stream()
                        .map(reply -> "the answers to viva " + reply.code()
                                + " fit no submission: use the same sources, names and seed as for the questions\n")
                        .collect(Collectors.joining());
    }

    /** {@code viva.csv}. */
    public String csv() {
        return rows.stream().map(CsvLine::of).collect(Collectors.joining());
    }
}
