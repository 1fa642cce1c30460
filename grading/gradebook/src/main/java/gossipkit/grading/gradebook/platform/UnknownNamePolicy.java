package gossipkit.grading.gradebook.platform;

import gossipkit.grading.core.base.NearestNames;
import gossipkit.grading.gradebook.table.NormalizedWords;
import gossipkit.grading.gradebook.table.Table;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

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

    /** The learner's name or id, or the team, of which that name is probably a misspelling. */
    Optional<String> correctionOf(String name, Roster roster) {
        if (fitted.contains(NormalizedWords.key(name))) {
            return Optional.empty();
        }
        Map<String, String> validNames = new TreeMap<>();
        for (Learner learner : roster.learners()) {
            Stream.concat(learner.nameOrders().stream(), learner.nameWords().stream())
                    .forEach(form -> validNames.putIfAbsent(comparisonKey(form), learner.name()));
            Stream.of(
                            Stream.of(learner.name()),
                            learner.ids().stream(),
                            roster.teams().of(learner).map(Teams.Team::name).stream())
                    .flatMap(Function.identity())
                    .filter(form -> !form.isEmpty())
                    .forEach(form -> validNames.put(comparisonKey(form), form));
        }
        Optional<String> meant =
                NearestNames.misspelt(comparisonKey(name), validNames.keySet()).map(validNames::remove);
        // The nearest name is now removed. If a second one is near too, as with consecutive ids, assume no typo.
        boolean isInSeries = name.matches(".*\\d.*")
                && NearestNames.misspelt(comparisonKey(name), validNames.keySet())
                        .isPresent();
        return meant.filter(any -> !isInSeries);
    }

    /** Drops the e-mail domain and the file extension, which would make all names look alike. */
    private static String comparisonKey(String name) {
        return NormalizedWords.key(TypedNameMatcher.withoutEnding(name).split("@", 2)[0]);
    }
}
