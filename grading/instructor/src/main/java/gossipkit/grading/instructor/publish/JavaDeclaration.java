package gossipkit.grading.instructor.publish;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.compiler.SourceText;
import gossipkit.grading.remote.testrunner.TestMethods;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;

/**
 * A class, or a method with a body, parsed from a source that need not compile. {@link LeakSearch} uses these to find
 * private code in a handout.
 *
 * @param owner the simple name of its top-level class
 * @param start the index of its first character
 */
record JavaDeclaration(Tree tree, String owner, int start, String text, String body) {

    private static final Set<String> BOILERPLATE = Set.of("equals", "hashCode", "toString", "getMessage");
    private static final Pattern LOGIC = Pattern.compile(".*(LOOP|_ASSIGNMENT|_EXPRESSION)|IF|SWITCH");
    private static final int CALLS_MIN = 3;

    static List<JavaDeclaration> in(String file, String text) {
        List<SourceText> sources = List.of(new SourceText(file, text));
        JavacTask task = (JavacTask) ToolProvider.getSystemJavaCompiler()
                .getTask(Writer.nullWriter(), null, error -> {}, SourceText.PARSE_ONLY, null, sources);
        try {
            return in(text, task.parse().iterator().next(), Trees.instance(task).getSourcePositions());
        } catch (IOException e) {
            throw new UncheckedIOException("a source in memory cannot be read", e);
        }
    }

    /** Finds each class and method of the file. A class's body starts at the first declaration in it. */
    private static List<JavaDeclaration> in(String text, CompilationUnitTree unit, SourcePositions positions) {
        List<JavaDeclaration> found = new ArrayList<>();
        for (Tree top : unit.getTypeDecls()) {
            for (Tree tree : nodes(top, any -> true)) {
                Tree body = tree instanceof MethodTree method ? method.getBody() : null;
                if (tree instanceof ClassTree type && !type.getMembers().isEmpty()) {
                    body = type.getMembers().get(0);
                }
                int start = (int) positions.getStartPosition(unit, tree);
                int bodyStart = body == null ? -1 : (int) positions.getStartPosition(unit, body);
                int end = (int) positions.getEndPosition(unit, tree);
                // The class of a compact source file has no end, and one in a broken source may have none.
                end = end <= bodyStart ? text.length() : end;
                if (0 <= start && start <= bodyStart && bodyStart < end) {
                    String code = text.substring(bodyStart, end - 1).replaceFirst("^\\{", "");
                    found.add(new JavaDeclaration(tree, nameOf(top), start, text.substring(start, end), code));
                }
            }
        }
        return found;
    }

    private static List<Tree> nodes(Tree root, Predicate<Tree> isEntered) {
        List<Tree> nodes = new ArrayList<>();
        new TreeScanner<Void, Void>() {
            @Override
            public Void scan(Tree tree, Void nothing) {
                if (tree != null && isEntered.test(tree)) {
                    nodes.add(tree);
                    super.scan(tree, nothing);
                }
                return nothing;
            }
        }.scan(root, null);
        return nodes;
    }

    private static String nameOf(Tree tree) {
        if (tree instanceof MethodTree method) {
            return method.getName().toString();
        } else if (tree instanceof VariableTree variable) {
            return variable.getName().toString();
        }
        return tree instanceof ClassTree type ? type.getSimpleName().toString() : "";
    }

    String name() {
        return nameOf(tree).replace("<init>", owner);
    }

    boolean isMethod() {
        return tree instanceof MethodTree;
    }

    boolean isTopLevel() {
        return !isMethod() && name().equals(owner);
    }

    /** The name of this declaration, and all names declared inside it. */
    Set<String> names() {
        return nodes(tree, any -> true).stream().map(JavaDeclaration::nameOf).collect(Collectors.toSet());
    }

    /** The test methods in this declaration, including the declaration itself if it is a test. */
    List<MethodTree> tests() {
        return nodes(tree, any -> true).stream()
                .filter(MethodTree.class::isInstance)
                .map(MethodTree.class::cast)
                .filter(method -> nameOf(method).startsWith("test")
                                && method.getParameters().isEmpty()
                        || method.getModifiers().getAnnotations().stream()
                                .map(one -> ClassFiles.simpleName(
                                        one.getAnnotationType().toString()))
                                .anyMatch(TestMethods.ANNOTATIONS::contains))
                .toList();
    }

    /** Whether the code does more than boilerplate, which checks, stores and passes on arguments. */
    boolean hasLogic() {
        List<Tree> nodes = nodes(tree, node -> !isBoilerplate(node));
        return nodes.stream().filter(MethodInvocationTree.class::isInstance).count() >= CALLS_MIN
                || nodes.stream()
                        .anyMatch(node -> node instanceof BinaryTree
                                || LOGIC.matcher(node.getKind().name()).matches());
    }

    private static boolean isBoilerplate(Tree tree) {
        if (tree instanceof IfTree guard) {
            return guard.getElseStatement() == null && isBoilerplate(guard.getThenStatement());
        } else if (tree instanceof BlockTree block) {
            return block.getStatements().stream().allMatch(JavaDeclaration::isBoilerplate);
        } else if (tree instanceof MethodInvocationTree call) {
            return call.getMethodSelect().toString().endsWith("requireNonNull");
        }
        return tree instanceof ThrowTree || BOILERPLATE.contains(nameOf(tree));
    }
}
