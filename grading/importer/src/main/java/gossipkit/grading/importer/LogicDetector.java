package gossipkit.grading.importer;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import java.util.Set;

/** Tells a class with logic from a plain data class. The import uses this to guess which classes learners write. */
final class LogicDetector {
    static final Set<String> OF_OBJECT = Set.of("equals", "hashCode", "toString");
    static final Set<String> BOILERPLATE = Set.of("equals", "hashCode", "toString", "getMessage");

    private LogicDetector() {}

    /** Whether a class does more than store and return fields. Interfaces never count, even with default methods. */
    static boolean isIn(JavaText source) {
        return source.types().stream()
                .filter(type -> type.getKind() != Tree.Kind.INTERFACE)
                .anyMatch(type -> source.nodes().stream()
                        .map(TreePath::getLeaf)
                        .filter(node ->
                                source.start(node) >= source.start(type) && source.end(node) <= source.end(type))
                        .anyMatch(node -> hasLogic(node, isException(type))));
    }

    /** Whether the file writes out a method such as {@code equals}. */
    static boolean hasBoilerplate(JavaText source) {
        return source.nodes().stream()
                .anyMatch(path -> path.getLeaf() instanceof MethodTree method
                        && method.getBody() != null
                        && BOILERPLATE.contains(method.getName().toString()));
    }

    static boolean isException(JavaText source) {
        return source.types().stream().allMatch(LogicDetector::isException);
    }

    private static boolean isException(ClassTree type) {
        return String.valueOf(type.getExtendsClause()).matches(".*(Exception|Error|Throwable)");
    }

    private static boolean hasLogic(Tree node, boolean inException) {
        if (node instanceof MethodTree method && method.getBody() != null) {
            String name = method.getName().toString();
            return !BOILERPLATE.contains(name)
                    && !(inException && name.equals("<init>"))
                    && !method.getBody().getStatements().stream().allMatch(LogicDetector::onlyMovesData);
        }
        return node instanceof LambdaExpressionTree
                || node instanceof MemberReferenceTree
                || node instanceof BlockTree block && block.isStatic();
    }

    private static boolean onlyMovesData(Tree node) {
        if (node instanceof ExpressionStatementTree statement) {
            return onlyMovesData(statement.getExpression());
        } else if (node instanceof ReturnTree result) {
            return !(result.getExpression() instanceof LiteralTree) && onlyMovesData(result.getExpression());
        } else if (node instanceof AssignmentTree assignment) {
            return onlyMovesData(assignment.getVariable()) && onlyMovesData(assignment.getExpression());
        } else if (node instanceof MethodInvocationTree call) {
            return call.getMethodSelect()
                            .toString()
                            .matches("this|super|.*(requireNonNull|\\.copyOf|\\.unmodifiable\\w+)")
                    && call.getArguments().stream().allMatch(LogicDetector::onlyMovesData);
        }
        return node instanceof IdentifierTree
                || node instanceof LiteralTree
                || node instanceof MemberSelectTree field
                        && field.getExpression().toString().equals("this");
    }
}
