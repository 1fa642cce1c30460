package gossipkit.grading.importer;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.lang.model.util.ElementFilter;

/**
 * A task that {@code lab import} derives from test classes. A new lab has one task for each test class.
 *
 * @param classes the full names of the test classes
 * @param words the tokens in the test classes and in their test helpers
 */
record ImportedTask(String id, List<String> classes, Set<String> words) {

    /** One task for each test class. Tasks that use the fewest names of the learner's classes come first. */
    static List<ImportedTask> of(SourceRoles roles) {
        Map<String, ExerciseSource> classes = new TreeMap<>();
        for (ExerciseSource test : roles.with(FileRole.TESTS, FileRole.PRIVATE)) {
            roles.exercise()
                    .types(test)
                    .flatMap(ImportedTask::testClassesIn)
                    .forEach(type -> classes.put(HiddenTests.nameOf(type).replace('#', '$'), test));
        }
        Set<String> learnerNames = roles.written().stream()
                .flatMap(one -> roles.skeleton(one).names().stream())
                .collect(Collectors.toSet());
        return classes.keySet().stream()
                .map(name -> new ImportedTask(
                        idOf(name, classes.keySet()), List.of(name), wordsOf(classes.get(name), roles)))
                .sorted(Comparator.comparingLong((ImportedTask task) -> learnerNames.stream()
                                .filter(task.words()::contains)
                                .count())
                        .thenComparing(ImportedTask::id))
                .toList();
    }

    /** The class itself if it runs tests. An abstract class or an interface may have static members that do. */
    private static Stream<Element> testClassesIn(Element type) {
        return HiddenTests.runsTests(type)
                ? Stream.of(type)
                : ElementFilter.typesIn(type.getEnclosedElements()).stream()
                        .filter(member -> member.getModifiers().contains(Modifier.STATIC))
                        .flatMap(ImportedTask::testClassesIn);
    }

    /** A task of the lab that is being updated, with those of its classes that are still there. */
    static ImportedTask kept(String id, List<ImportedTask> found, EarlierLab earlier) {
        List<ImportedTask> parts = earlier.classesOf(id).stream()
                .flatMap(name -> found.stream()
                        .filter(one -> ClassFiles.simpleName(one.classes.get(0)).equals(ClassFiles.simpleName(name)))
                        .max(Comparator.comparing(one -> one.classes.contains(name)))
                        .stream())
                .toList();
        return new ImportedTask(
                id,
                parts.stream().flatMap(one -> one.classes.stream()).toList(),
                parts.stream().flatMap(one -> one.words.stream()).collect(Collectors.toSet()));
    }

    private static Set<String> wordsOf(ExerciseSource test, SourceRoles roles) {
        return roles.exercise().folder().reachedFrom(List.of(test)).stream()
                .filter(roles.with(FileRole.TESTS, FileRole.PRIVATE)::contains)
                .flatMap(one -> one.words().stream())
                .collect(Collectors.toSet());
    }

    /** Returns the id {@code deposit} for {@code bank.DepositTest}, or a longer form if that id is not unique. */
    private static String idOf(String test, Set<String> all) {
        return Stream.<UnaryOperator<String>>of(ImportedTask::shortId, name -> snakeCase(ClassFiles.simpleName(name)))
                .filter(form ->
                        all.stream().map(form).filter(form.apply(test)::equals).count() == 1)
                .map(form -> form.apply(test))
                .filter(id -> !id.equals(Item.GUARANTEES.id()))
                .findFirst()
                .orElse(snakeCase(test.replace('.', '_')));
    }

    private static String shortId(String test) {
        return snakeCase(ClassFiles.simpleName(test)
                .replaceFirst(
                        "^Tests?_?(?=\\p{Lu})|(?<=[^_])_?(Tests?|TestCase|Properties|Property|Spec|Checks)$", ""));
    }

    private static String snakeCase(String name) {
        return CheckInfo.kebab(name.replace('$', '_')).replaceAll("^-+|-+$", "").replaceAll("-+", "_");
    }

    /** Adds this task to the tasks in lab.yaml. An existing task keeps its points. */
    void addTo(LabYamlEditor items, Number points) {
        LabYamlEditor item = items.in(id);
        item.put("class", classes.size() == 1 ? classes.get(0) : classes);
        item.putIfAbsent("category", "Core");
        item.putIfAbsent("points", points);
    }

    /** The checks that this task's classes declare. Hidden checks that the course adds are not among them. */
    List<CheckInfo> among(List<CheckInfo> checks) {
        return checks.stream()
                .filter(check -> classes.contains(check.type().getName()))
                .toList();
    }
}
