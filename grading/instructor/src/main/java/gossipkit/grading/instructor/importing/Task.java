package gossipkit.grading.instructor.importing;

import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.instructor.importing.Exercise.Role;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javax.lang.model.element.Modifier;

/**
 * A test class, which becomes an item.
 *
 * @param id of the item
 * @param words the names in it, and in the other classes of the tests that it uses
 */
record Task(String id, Source test, Set<String> words) {
    static final int POINTS = 100;

    /** The tasks that need little of the learner's classes come first. */
    static List<Task> of(Exercise exercise) {
        List<Source> classes = exercise.with(Role.TEST).stream()
                .filter(test -> isConcrete(exercise.tree(test)))
                .filter(exercise.folder()::hasTests)
                .toList();
        Set<String> declared = exercise.with(Role.LEARNERS).stream()
                .flatMap(one -> exercise.skeleton(one).names().stream())
                .collect(Collectors.toSet());
        return classes.stream()
                .map(test -> new Task(idOf(test, classes), test, wordsOf(test, exercise)))
                .sorted(Comparator.comparingLong((Task task) ->
                                declared.stream().filter(task.words()::contains).count())
                        .thenComparing(Task::id))
                .toList();
    }

    private static boolean isConcrete(JavaText test) {
        return !test.symbolOf(test.types().get(0)).getModifiers().contains(Modifier.ABSTRACT);
    }

    private static Set<String> wordsOf(Source test, Exercise exercise) {
        return exercise.folder().reachedFrom(List.of(test)).stream()
                .filter(exercise.with(Role.TEST)::contains)
                .flatMap(one -> one.words().stream())
                .collect(Collectors.toSet());
    }

    /** {@code deposit} for {@code DepositTest}, unless that is taken. */
    private static String idOf(Source test, List<Source> all) {
        String id = shortId(test);
        boolean taken = id.equals(Item.GUARANTEES.id())
                || all.stream().filter(other -> shortId(other).equals(id)).count() > 1;
        return taken ? snake(test.name()) : id;
    }

    private static String shortId(Source test) {
        return snake(test.name()
                .replaceFirst(
                        "^Tests?_?(?=\\p{Lu})|(?<=[^_])_?(Tests?|TestCase|Properties|Property|Spec|Checks)$", ""));
    }

    private static String snake(String name) {
        return CheckInfo.kebab(name).replaceAll("^-+|-+$", "").replaceAll("-+", "_");
    }

    /** Its equal share of 100 points. The first tasks get what is left over. */
    int points(List<Task> all) {
        return POINTS / all.size() + (all.indexOf(this) < POINTS % all.size() ? 1 : 0);
    }

    /** How many of the checks with those ids are its own. */
    long count(Collection<String> checks) {
        return checks.stream().filter(check -> check.startsWith(id + ".")).count();
    }
}
