package gossipkit.grading.importer;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.Tree.Kind;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreeScanner;
import gossipkit.grading.importer.JavaText.Edit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Rewrites an edit that drops code, so that the code is still evaluated. PIT only discards its value, so its side
 * effects and exceptions stay, and a test that sees only those does not kill the mutant.
 */
record EvaluatingEdits(JavaText source) {

    /** The kinds of expressions that may change something, or throw. */
    private static final Pattern WITH_EFFECT = Pattern.compile("METHOD_INVOCATION|NEW_CLASS|NEW_ARRAY|.*ASSIGNMENT"
            + "|.*CREMENT|DIVIDE|REMAINDER|ARRAY_ACCESS|TYPE_CAST|SWITCH_EXPRESSION");

    /**
     * Appends {@code && false} or {@code || true}. Unlike a constant, that keeps a pattern's variables and the
     * assignments in the condition, and makes no statement unreachable.
     */
    Optional<Edit> condition(TreePath path, Edit constant) {
        boolean value = Boolean.parseBoolean(constant.replacement());
        boolean isNegated = path.getParentPath().getLeaf().getKind() == Kind.LOGICAL_COMPLEMENT;
        return Optional.of(isNegated ? forced(path.getParentPath(), !value) : forced(path, value));
    }

    private Edit forced(TreePath path, boolean value) {
        Tree node = path.getLeaf();
        Tree parent = path.getParentPath().getLeaf();
        boolean assigns = node instanceof AssignmentTree || node instanceof CompoundAssignmentTree;
        String text = inParenthesesIf(assigns, source.textOf(node)) + (value ? " || true" : " && false");
        boolean bindsTighter = parent instanceof UnaryTree
                || parent instanceof TypeCastTree
                || parent instanceof BinaryTree
                        && parent.getKind() != Kind.CONDITIONAL_OR
                        && (value || parent.getKind() != Kind.CONDITIONAL_AND);
        return source.replacing(node, inParenthesesIf(bindsTighter, text));
    }

    private static String inParenthesesIf(boolean needed, String text) {
        return needed ? "(" + text + ")" : text;
    }

    /** Evaluates the result of a {@code return} or a lambda, and returns another. Empty if that has no effect. */
    Optional<Edit> result(TreePath path, Edit constant) {
        Tree replaced = path.getLeaf() instanceof LambdaExpressionTree lambda ? lambda.getBody() : path.getLeaf();
        Tree result = replaced instanceof ReturnTree statement ? statement.getExpression() : replaced;
        return evaluation(List.of(result))
                .map(first -> source.replacing(replaced, "{ " + first + " return " + constant.replacement() + "; }"));
    }

    /** Evaluates the receiver and the arguments of a removed call. Empty if they have no effect. */
    Optional<Edit> call(TreePath path, Edit removal) {
        MethodInvocationTree call = (MethodInvocationTree) path.getLeaf();
        List<ExpressionTree> operands = new ArrayList<>(call.getArguments());
        if (call.getMethodSelect() instanceof MemberSelectTree method) {
            operands.add(0, method.getExpression());
        }
        return evaluation(operands).map(all -> new Edit(removal.start(), removal.end(), "{ " + all + " }"));
    }

    /** A statement that evaluates those of the expressions that may have an effect. */
    private Optional<String> evaluation(List<? extends Tree> expressions) {
        List<? extends Tree> needed =
                expressions.stream().filter(EvaluatingEdits::mayHaveEffect).toList();
        List<String> texts = needed.stream().map(source::textOf).toList();
        if (needed.isEmpty()) {
            return Optional.empty();
        } else if (needed.size() > 1) {
            return Optional.of("Object[] discarded = {" + String.join(", ", texts) + "};");
        }
        return Optional.of(
                (needed.get(0) instanceof MethodInvocationTree ? "" : "Object discarded = ") + texts.get(0) + ";");
    }

    private static boolean mayHaveEffect(Tree expression) {
        List<Kind> kinds = new ArrayList<>();
        new TreeScanner<Void, Void>() {
            @Override
            public Void scan(Tree node, Void nothing) {
                // The body of a lambda does not run where it is written.
                if (node == null || node instanceof LambdaExpressionTree) {
                    return null;
                }
                kinds.add(node.getKind());
                return super.scan(node, nothing);
            }
        }.scan(expression, null);
        return kinds.stream().map(Kind::name).anyMatch(WITH_EFFECT.asMatchPredicate());
    }
}
