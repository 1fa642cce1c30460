package gossipkit.grading.instructor.importing;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.instructor.importing.ExerciseFolder.Source;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A test class, which becomes an item.
 *
 * @param id of the item
 * @param uses what it calls of the reference
 */
record Task(String id, Source test, Uses uses) {

    private static final int POINTS = 100;

    /** Those that need little of the class come first. */
    static List<Task> of(Exercise exercise) {
        List<Source> classes = exercise.tests().stream()
                .filter(one -> !Modifier.isAbstract(one.type().getModifiers()) && hasTests(one.type()))
                .toList();
        if (classes.isEmpty()) {
            throw new UsageError("there is no test of JUnit 5 or jqwik in "
                    + exercise.folder().root());
        }
        return classes.stream()
                .map(test -> new Task(idOf(test, classes), test, usesOf(test, exercise)))
                .sorted(Comparator.comparingInt((Task task) -> task.uses().count())
                        .thenComparing(Task::id))
                .toList();
    }

    private static boolean hasTests(Class<?> type) {
        return Stream.<Class<?>>iterate(type, one -> one != null && one.getClassLoader() != null, Class::getSuperclass)
                .flatMap(one -> Stream.of(one.getNestMembers()))
                .flatMap(one -> Stream.concat(Stream.of(one.getDeclaredMethods()), Stream.of(one.getMethods())))
                .anyMatch(CheckCatalogue::isCheck);
    }

    private static Uses usesOf(Source test, Exercise exercise) {
        return new Uses(
                exercise.reference().type(),
                exercise
                        .folder()
                        .reachedFrom(List.of(test), one -> !exercise.tests().contains(one))
                        .stream()
                        .filter(exercise.tests()::contains)
                        .<Class<?>>map(Source::type)
                        .toList());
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
}
