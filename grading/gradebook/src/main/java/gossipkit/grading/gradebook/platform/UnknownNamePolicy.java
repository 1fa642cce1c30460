package gossipkit.grading.gradebook.platform;

import gossipkit.grading.gradebook.table.NormalizedWords;
import gossipkit.grading.gradebook.table.Table;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Decides whether a name in an instructor's table that matches nobody is a typo, or a learner who has left. To tell
 * them apart, it remembers the names that matched ("fitted") in earlier runs.
 */
public final class UnknownNamePolicy {

    private final SortedSet<String> fitted = new TreeSet<>();
    private final Consumer<String> warnings;

    public UnknownNamePolicy(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    /** Notes that a name has fitted somebody, in this run or an earlier one. */
    public void addFitted(String name) {
        if (!NormalizedWords.key(name).isEmpty()) {
            fitted.add(NormalizedWords.key(name));
        }
    }

    public void addFitted(Table table) {
        PersonColumns columns = new PersonColumns(table);
        table.rows()
                .forEach(row -> RowLearnerMatcher.nameIn(row, columns, table.indexOf(PersonColumns.GROUP))
                        .ifPresent(this::addFitted));
    }

    /** The names to keep for the next run. */
    public List<String> fitted() {
        return List.copyOf(fitted);
    }

    public void warn(String warning) {
        warnings.accept(warning);
    }

    /** Whether the name has matched somebody before. Then it is no typo: the learner has left. */
    boolean hasFitted(String name) {
        return fitted.contains(NormalizedWords.key(name));
    }
}
