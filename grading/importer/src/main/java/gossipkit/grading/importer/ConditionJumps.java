package gossipkit.grading.importer;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import java.util.Optional;

/**
 * Knows which conditions javac compiles to jumps. PIT's {@code RemoveConditionalMutator} makes one jump certain or
 * impossible, so the value that it gives a condition depends on the direction of that jump.
 */
record ConditionJumps(JavaText source) {

    /** The value that the mutator gives this node; empty if the node is no condition of the mutator's kind. */
    Optional<Boolean> forcedValue(TreePath node, String mutator) {
        // ORDER stands for <, <=, > and >=, and EQUAL for all other conditions.
        boolean fits = switch (node.getLeaf().getKind()) {
            case LESS_THAN, LESS_THAN_EQUAL, GREATER_THAN, GREATER_THAN_EQUAL -> mutator.contains("ORDER");
            case EQUAL_TO, NOT_EQUAL_TO -> mutator.contains("EQUAL");
            case CONDITIONAL_AND, CONDITIONAL_OR, CONDITIONAL_EXPRESSION, LOGICAL_COMPLEMENT -> false;
            case PARENTHESIZED, BOOLEAN_LITERAL -> false;
            default ->
                mutator.contains("EQUAL")
                        && node.getLeaf() instanceof ExpressionTree
                        && (isPatternMatch(node.getLeaf()) || isBranchCondition(node));
        };
        // A mutator whose name ends in ELSE always takes the jump. One that ends in IF never does.
        return fits ? Optional.of(mutator.endsWith("ELSE") == jumpsIfTrue(node)) : Optional.empty();
    }

    /** Whether javac branches on that expression, instead of computing its value. */
    boolean isBranchCondition(TreePath node) {
        TreePath parent = node.getParentPath();
        return switch (parent.getLeaf().getKind()) {
            case IF, WHILE_LOOP, DO_WHILE_LOOP, FOR_LOOP, ASSERT -> true;
            case CONDITIONAL_AND, CONDITIONAL_OR, LOGICAL_COMPLEMENT -> true;
            case PARENTHESIZED -> isBranchCondition(parent);
            case CONDITIONAL_EXPRESSION ->
                ((ConditionalExpressionTree) parent.getLeaf()).getCondition() == node.getLeaf()
                        || isBranchCondition(parent);
            case CASE ->
                source.code(source.start(parent.getLeaf()), source.start(node.getLeaf()))
                        .endsWith("when");
            default -> false;
        };
    }

    private static boolean isPatternMatch(Tree node) {
        return node instanceof InstanceOfTree test && test.getPattern() != null;
    }

    /** A match must assign its variables first, so its jump is always the one for a mismatch. */
    private boolean jumpsIfTrue(TreePath condition) {
        return !isPatternMatch(condition.getLeaf()) && lastJumpIsIfTrue(condition);
    }

    private boolean lastJumpIsIfTrue(TreePath condition) {
        TreePath parent = condition.getParentPath();
        boolean isLeft =
                parent.getLeaf() instanceof BinaryTree binary && binary.getLeftOperand() == condition.getLeaf();
        return switch (parent.getLeaf().getKind()) {
            case PARENTHESIZED -> lastJumpIsIfTrue(parent);
            case LOGICAL_COMPLEMENT -> !lastJumpIsIfTrue(parent);
            case CONDITIONAL_OR -> isLeft || lastJumpIsIfTrue(parent);
            case CONDITIONAL_AND -> !isLeft && lastJumpIsIfTrue(parent);
            case CONDITIONAL_EXPRESSION ->
                ((ConditionalExpressionTree) parent.getLeaf()).getFalseExpression() == condition.getLeaf()
                        && lastJumpIsIfTrue(parent);
            case CASE -> isBranchCondition(condition);
            case DO_WHILE_LOOP, ASSERT -> true;
            default -> false;
        };
    }
}
