package gossipkit.grading.importer;

import com.sun.source.tree.MemberSelectTree;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.compiler.SourceMembers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;

/** Finds the classes of an imported project that are a task although they have no logic, such as one about equals. */
final class TestedClasses {

    private static final Pattern STATIC_IMPORT = Pattern.compile("import\\s+static\\s[^;]+");
    private static final Pattern JUNIT_3_TEST = Pattern.compile(".*\\.test\\w*");

    private final CompiledExercise exercise;
    private final ExerciseFolder folder;
    private final Set<ExerciseSource> tested = new HashSet<>();

    TestedClasses(CompiledExercise exercise) {
        this.exercise = exercise;
        folder = exercise.folder();
        if (exercise.used().stream().anyMatch(one -> mayBeTask(one) && !isPlainTask(one))) {
            exercise.used().stream().filter(folder::hasTests).forEach(file -> {
                if (!runsOnlyInSubclasses(file)) {
                    addTestedAloneIn(file);
                }
                addOwnersOfCalledBoilerplate(file);
            });
        }
    }

    /**
     * Whether a test class is named after the class, a test uses it and no class with logic, or a test calls its own
     * {@code equals}, {@code hashCode} or {@code toString} by name.
     */
    boolean contain(ExerciseSource source) {
        return mayBeTask(source) && (isInNameOfTest(source) || tested.contains(source));
    }

    boolean isInNameOfTest(ExerciseSource source) {
        return exercise.used().stream()
                .anyMatch(test -> test != source
                        && test.name().replaceFirst("^Test|Tests?$", "").equals(source.name()));
    }

    /** The starter of a record or an enum without such a method would be its solution. */
    private boolean mayBeTask(ExerciseSource source) {
        return !folder.isTestCode(source)
                && (exercise.types(source).anyMatch(type -> type.getKind() == ElementKind.CLASS)
                        || LogicDetector.hasBoilerplate(exercise.tree(source)));
    }

    private boolean isPlainTask(ExerciseSource source) {
        return !folder.isTestCode(source) && exercise.hasLogic(source) || mayBeTask(source) && isInNameOfTest(source);
    }

    private void addOwnersOfCalledBoilerplate(ExerciseSource file) {
        JavaText test = exercise.tree(file);
        Set<Element> owners = test.nodes().stream()
                .filter(path -> path.getLeaf() instanceof MemberSelectTree call
                        && LogicDetector.OF_OBJECT.contains(call.getIdentifier().toString()))
                .map(path -> test.trees().getElement(path))
                .filter(Objects::nonNull)
                .map(Element::getEnclosingElement)
                .collect(Collectors.toSet());
        exercise.used().stream()
                .filter(one -> LogicDetector.hasBoilerplate(exercise.tree(one))
                        && exercise.types(one).anyMatch(owners::contains))
                .forEach(tested::add);
    }

    /** The tests of an abstract class run only in its subclasses, which choose what they test. */
    private boolean runsOnlyInSubclasses(ExerciseSource file) {
        return exercise.types(file).allMatch(type -> type.getModifiers().contains(Modifier.ABSTRACT))
                && exercise.used().stream().anyMatch(other -> other != file && other.buildsOn(file));
    }

    /** Each test counts as a user of all that the fields, fixtures and helpers of its class name, inherited or not. */
    private void addTestedAloneIn(ExerciseSource file) {
        List<ExerciseSource> family =
                folder.withAncestors(file).stream().filter(folder::isTestCode).toList();
        List<List<String>> tests = new ArrayList<>();
        Set<String> shared = new HashSet<>();
        family.forEach(one -> sortWords(one.text(), tests, shared));
        for (List<String> test : tests) {
            List<ExerciseSource> used = family.stream()
                    .flatMap(one -> folder.usedBy(one).stream())
                    .filter(other -> !family.contains(other))
                    .filter(other -> family.stream().anyMatch(one -> one.quotes(other))
                            || other.types().stream().anyMatch(type -> test.contains(type) || shared.contains(type)))
                    .toList();
            if (folder.reachedFrom(used).stream().noneMatch(this::isPlainTask)) {
                tested.addAll(used);
            }
        }
    }

    /** Adds the words of each test in the source to {@code tests}, and all others to {@code shared}. */
    private static void sortWords(String source, List<List<String>> tests, Set<String> shared) {
        SourceMembers members = new SourceMembers(source);
        List<String> annotated = members.tests();
        STATIC_IMPORT.matcher(source).results().forEach(line -> shared.addAll(JavaLexer.tokens(line.group())));
        members.tokens().forEach((name, tokens) -> {
            List<String> words = tokens.stream().map(JavaLexer.Token::text).toList();
            if (annotated.contains(name) || JUNIT_3_TEST.matcher(name).matches()) {
                tests.add(words);
            } else {
                shared.addAll(words);
            }
        });
    }
}
