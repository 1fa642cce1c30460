package gossipkit.grading.core.imported;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.compiler.Javac;
import gossipkit.grading.core.lab.Project;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.tools.Diagnostic;

/**
 * The names in tests that a submission must not take over. Otherwise its class {@code Math}, or its method
 * {@code assertEquals} behind a static import, would change what a test checks.
 *
 * <p>The list has the simple names of outside types and packages, the full names of the tests' classes, and
 * {@code file:line:name} for each use that does not refer to the reference's code.
 */
public final class ReservedNames {

    /** The index file in which a built lab stores the list. */
    public static final String INDEX = "fixed-names.txt";

    private final Project project;
    private final SortedSet<String> lines;

    ReservedNames(Project project, List<String> lines) {
        this.project = project;
        this.lines = new TreeSet<>(lines);
        // A test that does not compile is replaced by code that uses a class of this package.
        this.lines.add("gossipkit");
    }

    static ReservedNames of(Project project) {
        return new ReservedNames(project, project.index(INDEX, true).orElseThrow());
    }

    SortedSet<String> lines() {
        return lines;
    }

    /** Whether a top-level class with that full name would hide a type of the tests, of a library or of the JDK. */
    boolean isTaken(String name) {
        return lines.contains(name)
                || lines.contains(ClassFiles.simpleName(name))
                || project.libraryLoader().getResource(name.replace('.', '/') + ".class") != null;
    }

    /** Fills the list while the tests are compiled against the reference. */
    Javac.Inspection recorder(Set<String> reference) {
        return Javac.Inspection.afterAnalysis((task, unit) -> {
            Set<String> usesOfReference = new HashSet<>();
            for (Use use : usesIn(task, unit)) {
                if (isLearnerOwned(use.element(), reference)) {
                    usesOfReference.add(use.key());
                } else if (use.isReserved()) {
                    lines.add(use.key());
                    use.reservedName().ifPresent(lines::add);
                }
            }
            lines.removeAll(usesOfReference);
        });
    }

    /** Reports a compile error for each listed name that resolves to a class or member of the submission. */
    Javac.Inspection enforcer(Set<String> submission) {
        return Javac.Inspection.afterAnalysis((task, unit) -> {
            for (Use use : usesIn(task, unit)) {
                if (lines.contains(use.key())
                        && isLearnerOwned(use.element(), submission)
                        && !overridesOutsideMethod(use.element(), submission, task)) {
                    String message = use.element().getSimpleName() + " in "
                            + use.element().getEnclosingElement().getSimpleName()
                            + " takes the place of something else that the test means by this name";
                    Trees.instance(task).printMessage(Diagnostic.Kind.ERROR, message, use.tree(), unit);
                }
            }
        });
    }

    private boolean isLearnerOwned(Element element, Set<String> classes) {
        String type = topLevel(element);
        return classes.contains(type) && !project.outline().given().contains(type);
    }

    /** The full name of the top-level type around an element; empty for a package. */
    private static String topLevel(Element element) {
        return Stream.iterate(element, Objects::nonNull, Element::getEnclosingElement)
                .filter(TypeElement.class::isInstance)
                .reduce((inner, outer) -> outer)
                .map(Element::toString)
                .orElse("");
    }

    /** Whether the method overrides one from outside the submission. The JVM would call it anyway. */
    private boolean overridesOutsideMethod(Element element, Set<String> submission, JavacTask task) {
        return element instanceof ExecutableElement method
                && method.getEnclosingElement() instanceof TypeElement owner
                && supertypes(owner.asType(), task)
                        .filter(type -> !isLearnerOwned(type, submission))
                        .flatMap(type -> type.getEnclosedElements().stream())
                        .anyMatch(member -> member instanceof ExecutableElement other
                                && task.getElements().overrides(method, other, owner));
    }

    private static Stream<Element> supertypes(TypeMirror type, JavacTask task) {
        return task.getTypes().directSupertypes(type).stream()
                .flatMap(one -> Stream.concat(Stream.of(((DeclaredType) one).asElement()), supertypes(one, task)));
    }

    private static List<Use> usesIn(JavacTask task, CompilationUnitTree unit) {
        Trees trees = Trees.instance(task);
        List<Use> uses = new ArrayList<>();
        new TreePathScanner<Void, Void>() {
            @Override
            public Void scan(Tree node, Void nothing) {
                boolean isName =
                        node instanceof IdentifierTree || node instanceof MemberSelectTree || node instanceof ClassTree;
                Element element = isName ? trees.getElement(new TreePath(getCurrentPath(), node)) : null;
                long end = isName ? trees.getSourcePositions().getEndPosition(unit, node) : -1;
                if (element != null && end > 0) {
                    String place = unit.getSourceFile().getName() + ":"
                            + unit.getLineMap().getLineNumber(end - 1);
                    uses.add(new Use(node, element, place + ":" + element.getSimpleName()));
                }
                return super.scan(node, nothing);
            }
        }.scan(new TreePath(unit), null);
        return uses;
    }

    /** A name in a test, and the element that it resolves to. */
    private record Use(Tree tree, Element element, String key) {

        /**
         * Whether a submission must not take this name over. A name after a dot may resolve to the submission, unless
         * it is a member of a final class such as {@code String}, or {@code equals} of an interface.
         */
        boolean isReserved() {
            if (!(tree instanceof MemberSelectTree)) {
                return true;
            }
            return element.getEnclosingElement() instanceof TypeElement owner
                    && (owner.getModifiers().contains(Modifier.FINAL)
                            || element.getSimpleName().contentEquals("equals")
                                    && owner.getKind().isInterface());
        }

        Optional<String> reservedName() {
            boolean isTopLevel = element.getEnclosingElement() instanceof PackageElement;
            if (isTopLevel && tree instanceof ClassTree) {
                return Optional.of(element.toString());
            }
            return Optional.of(element.getSimpleName().toString())
                    .filter(name -> isTopLevel || element instanceof PackageElement);
        }
    }
}
