package gossipkit.grading.importer;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import gossipkit.grading.core.base.GraphSearch;
import gossipkit.grading.remote.testrunner.TestMethods;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;

/**
 * Finds the parts of an imported project's tests that learners must not get: parts that are marked as hidden, parts
 * that need a hidden part or a private class, and helpers that only hidden parts need.
 *
 * <p>A part is a top-level class, such as {@code bank.DepositTest}, or a member, such as {@code bank.DepositTest#adds}.
 */
final class HiddenTests {
    private final Map<String, Part> parts = new TreeMap<>();
    private final Set<String> hidden = new TreeSet<>();

    /** {@code uses} has the parts it needs, its enclosing class and its literals. {@code tests} has a class's tests. */
    private record Part(Element symbol, Set<String> uses, Set<String> tests) {}

    /**
     * @param files the tests and their helpers
     * @param privateNames the full names of other classes that learners do not get, and strings that lead to such data
     * @param isMarked whether the teacher wants that class or test hidden
     */
    HiddenTests(List<JavaText> files, Set<String> privateNames, Predicate<Element> isMarked) {
        files.forEach(file -> file.nodes().forEach(node -> add(file, node, isMarked)));
        hidden.addAll(privateNames);
        hideDependentParts();
        Set<String> neededByVisible = neededBy(visibleTests());
        neededBy(hidden).stream()
                .filter(name -> !neededByVisible.contains(name))
                .forEach(hidden::add);
        hideDependentParts();
    }

    /** The name of a class or member in {@code lab.yaml}. */
    static String nameOf(Element symbol) {
        return symbol.getEnclosingElement() instanceof TypeElement owner
                ? nameOf(owner).replace('#', '$') + "#" + symbol.getSimpleName()
                : symbol.toString();
    }

    /** Whether a method is a test of JUnit or jqwik. */
    static boolean isTest(Element symbol) {
        if (symbol.getKind() != ElementKind.METHOD) {
            return false;
        }
        return SourceAnnotation.on(symbol)
                        .anyMatch(mark -> TestMethods.ANNOTATIONS.stream().anyMatch(mark::is))
                || symbol.getSimpleName().toString().startsWith("test")
                        && withSupertypes((TypeElement) symbol.getEnclosingElement())
                                .anyMatch(type -> type.toString().equals(TestMethods.TEST_CASE));
    }

    /** Whether an engine would run tests of that class: its own, inherited or nested ones. */
    static boolean runsTests(Element symbol) {
        return symbol instanceof TypeElement type
                && !type.getModifiers().contains(Modifier.ABSTRACT)
                && (withSupertypes(type)
                                .flatMap(one -> one.getEnclosedElements().stream())
                                .anyMatch(member -> isTest(member) || isNested(member))
                        || type.getEnclosedElements().stream().anyMatch(HiddenTests::runsTests));
    }

    private static boolean isNested(Element member) {
        return SourceAnnotation.on(member).anyMatch(mark -> mark.is("Nested"));
    }

    private static Stream<TypeElement> withSupertypes(TypeElement type) {
        return Stream.concat(
                Stream.of(type),
                Stream.concat(Stream.of(type.getSuperclass()), type.getInterfaces().stream())
                        .filter(DeclaredType.class::isInstance)
                        .flatMap(above -> withSupertypes((TypeElement) ((DeclaredType) above).asElement())));
    }

    private void add(JavaText file, TreePath node, Predicate<Element> isMarked) {
        Element symbol = file.trees().getElement(node);
        partAround(file, node).ifPresent(around -> {
            Part part = partOf(around);
            if (node.getLeaf() instanceof LiteralTree literal) {
                // A literal may name a member of the same class, as in @MethodSource("rows"), or a private file.
                part.uses().add(nameOf(around).replaceFirst("#.*", "#") + literal.getValue());
                part.uses().add(String.valueOf(literal.getValue()));
                if (around instanceof TypeElement
                        && SourceAnnotation.on(around).anyMatch(mark -> mark.is("(Method|Field)Source"))) {
                    part.uses().add(nameOf(around).replace('#', '$') + "#" + literal.getValue());
                }
            }
            for (Element used = symbol; used != null && isMember(used); used = used.getEnclosingElement()) {
                part.uses().add(nameOf(used));
            }
            boolean isDeclaration = around.equals(symbol)
                    || node.getLeaf() instanceof MethodTree
                    || node.getLeaf() instanceof VariableTree;
            if (isDeclaration && isMarked.test(symbol)) {
                hidden.add(nameOf(around));
            }
            if (around.equals(symbol) && isTest(symbol)) {
                partOf(symbol.getEnclosingElement()).tests().add(nameOf(symbol));
            }
        });
    }

    private Part partOf(Element symbol) {
        return parts.computeIfAbsent(nameOf(symbol), name -> new Part(symbol, new TreeSet<>(), new TreeSet<>()));
    }

    private static boolean isMember(Element symbol) {
        return symbol instanceof TypeElement || symbol.getEnclosingElement() instanceof TypeElement;
    }

    /** The innermost declaration around a node that can be cut out alone. There is none around an import. */
    private static Optional<Element> partAround(JavaText file, TreePath node) {
        Deque<TreePath> outermostFirst = new ArrayDeque<>();
        Stream.iterate(node, one -> one.getParentPath() != null, TreePath::getParentPath)
                .forEach(outermostFirst::push);
        return outermostFirst.stream()
                .takeWhile(one -> one.getLeaf() instanceof ClassTree
                        || one.getParentPath().getLeaf() instanceof ClassTree
                                && (one.getLeaf() instanceof MethodTree || one.getLeaf() instanceof VariableTree))
                .map(file.trees()::getElement)
                .takeWhile(symbol -> !isUsedImplicitly(symbol))
                .reduce((outer, inner) -> inner);
    }

    /** Whether the member can run although no code names it, as a fixture, a constructor or an override does. */
    private static boolean isUsedImplicitly(Element member) {
        if (member instanceof TypeElement || isTest(member)) {
            return false;
        }
        TypeElement owner = (TypeElement) member.getEnclosingElement();
        boolean mayOverride = member.getKind() == ElementKind.METHOD
                && Collections.disjoint(member.getModifiers(), Set.of(Modifier.STATIC, Modifier.PRIVATE))
                && withSupertypes(owner)
                        .skip(1)
                        .flatMap(type -> type.getEnclosedElements().stream())
                        .anyMatch(other -> other.getSimpleName().equals(member.getSimpleName()));
        return mayOverride
                || owner.getKind() != ElementKind.CLASS
                || member.getKind() == ElementKind.CONSTRUCTOR
                || member.getModifiers().contains(Modifier.ABSTRACT)
                || member.getAnnotationMirrors().stream()
                        .anyMatch(mark -> !mark.getAnnotationType().toString().matches("java\\..*|.*\\.Provide"));
    }

    private void hideDependentParts() {
        hidden.addAll(GraphSearch.leadingTo(
                hidden, parts.keySet(), name -> parts.get(name).uses()));
    }

    /** The classes that run a visible test, their own or an inherited one. */
    private List<String> visibleTests() {
        return parts.values().stream()
                .map(Part::symbol)
                .filter(symbol -> runsTests(symbol) && !hidden.contains(nameOf(symbol)))
                .filter(type -> withSupertypes((TypeElement) type)
                        .flatMap(one -> one.getEnclosedElements().stream())
                        .anyMatch(member -> (isTest(member) || isNested(member) && member.getEnclosingElement() != type)
                                && !hidden.contains(nameOf(member))))
                .map(HiddenTests::nameOf)
                .toList();
    }

    private Set<String> neededBy(Collection<String> start) {
        return GraphSearch.from(
                start,
                name -> Stream.ofNullable(parts.get(name))
                        .flatMap(part -> Stream.concat(
                                part.uses().stream(), part.tests().stream().filter(test -> !hidden.contains(test))))
                        .filter(parts::containsKey)
                        .toList());
    }

    /** Whether nothing of that file is visible. */
    boolean covers(ExerciseSource file) {
        return hidden.containsAll(file.qualifiedNames());
    }

    /** The hidden top-level classes, and the hidden members of visible ones. */
    List<String> outermost() {
        return hidden.stream()
                .filter(parts::containsKey)
                .filter(name -> !name.contains("#")
                        || !hidden.contains(nameOf(parts.get(name).symbol().getEnclosingElement())))
                .toList();
    }

    /** Whether a visible part has a string with that text. */
    boolean showsText(String text) {
        return parts.keySet().stream()
                .anyMatch(
                        name -> !hidden.contains(name) && parts.get(name).uses().contains(text));
    }
}
