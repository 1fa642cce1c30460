package gossipkit.grading.importer;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.Tree.Kind;
import com.sun.source.util.TreePath;
import gossipkit.grading.importer.JavaText.Edit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Shows a mutation of PIT as a changed source line. PIT reports the line but no column, so mutations are matched to
 * operators in the order of evaluation: in {@code a + b + c}, the second arithmetic mutation belongs to the second
 * {@code +}. That works only if there are as many matching places as mutations.
 */
public final class MutatedLine {

    private static final Set<Kind> BITWISE = Set.of(Kind.AND, Kind.OR, Kind.XOR);
    private static final Set<Kind> WITH_GENERATED_JUMPS =
            Set.of(Kind.ENHANCED_FOR_LOOP, Kind.SWITCH, Kind.SWITCH_EXPRESSION, Kind.ASSERT, Kind.TRY);

    private final JavaText source;
    private final SourceMutations edits;
    private final Mutant mutant;

    /** A mutation as PIT reports it. Lines count from 1. */
    public interface Mutant {
        int line();

        String method();

        /** The mutator's name, without its package. */
        String mutator();

        String description();
    }

    private MutatedLine(JavaText source, Mutant mutant) {
        this.source = source;
        this.edits = new SourceMutations(source);
        this.mutant = mutant;
    }

    /** The changed line; empty if uncertain or multi-line. {@code all} has the file's mutations in bytecode order. */
    public static Optional<String> of(String text, Mutant mutant, List<? extends Mutant> all) {
        return JavaText.parse(text).flatMap(source -> new MutatedLine(source, mutant).changedLine(all));
    }

    /** Pairs the n-th mutation of this kind with the n-th place in the expression, and edits this mutant's place. */
    private Optional<String> changedLine(List<? extends Mutant> all) {
        List<TreePath> places = source.nodes().stream()
                .filter(node -> mayHaveLine(node, mutant.line()) && editOf(node).isPresent())
                .sorted(Comparator.comparingInt((TreePath node) -> source.end(node.getLeaf()))
                        .thenComparingInt(node -> -source.start(node.getLeaf())))
                .toList();
        if (places.stream().map(MutatedLine::wholeExpression).distinct().count() != 1) {
            return Optional.empty();
        }
        List<? extends Mutant> alike = all.stream()
                .filter(other -> isSameKind(other) && mayHaveLine(places.get(0), other.line()))
                .toList();
        if (alike.size() != places.size()
                || alike.stream().anyMatch(other -> !other.method().equals(mutant.method()))) {
            return Optional.empty();
        }
        return Optional.of(places.get(alike.indexOf(mutant)))
                .filter(place -> !mayRegroup(place) && source.nodes().stream().noneMatch(this::hasImplicitJumps))
                .flatMap(this::editOf)
                .filter(edit ->
                        source.lineAt(edit.start()) == mutant.line() && source.lineAt(edit.end()) == mutant.line())
                .map(edit -> source.with(edit)
                        .lines()
                        .toList()
                        .get(mutant.line() - 1)
                        .strip());
    }

    private boolean isSameKind(Mutant other) {
        boolean removesCall = mutant.mutator().equals("VoidMethodCallMutator");
        return removesCall
                ? other.description().equals(mutant.description())
                : other.mutator().equals(mutant.mutator());
    }

    /** javac may give an instruction any line from the start of its statement to the end of its expression. */
    private boolean mayHaveLine(TreePath node, int line) {
        Tree whole = wholeExpression(node);
        Tree first = SourceMutations.around(node, StatementTree.class)
                .filter(statement -> statement.getKind() != Kind.DO_WHILE_LOOP)
                .map(Tree.class::cast)
                .orElse(whole);
        return source.isWritten(first)
                && source.isWritten(whole)
                && source.lineAt(source.start(first)) <= line
                && line <= source.lineAt(source.end(whole));
    }

    private static Tree wholeExpression(TreePath node) {
        TreePath parent = node.getParentPath();
        return parent.getLeaf() instanceof ExpressionTree ? wholeExpression(parent) : node.getLeaf();
    }

    /** Whether javac adds or inverts jumps for that node, in the mutated line. */
    private boolean hasImplicitJumps(TreePath node) {
        Kind kind = node.getLeaf().getKind();
        if (WITH_GENERATED_JUMPS.contains(kind)) {
            return source.lineAt(source.start(node.getLeaf())) == mutant.line();
        }
        boolean mayBeGuard = node.getParentPath().getLeaf().getKind() == Kind.CASE;
        return (kind == Kind.CONDITIONAL_EXPRESSION || mayBeGuard)
                && mayHaveLine(node, mutant.line())
                && isBranchCondition(node);
    }

    /** Whether a new bitwise operator could regroup the expression, as from {@code a | b | c} to {@code a | b & c}. */
    private static boolean mayRegroup(TreePath node) {
        return node.getLeaf() instanceof BinaryTree binary
                && BITWISE.contains(binary.getKind())
                && Stream.of(node.getParentPath().getLeaf(), binary.getLeftOperand(), binary.getRightOperand())
                        .map(Tree::getKind)
                        .anyMatch(BITWISE::contains);
    }

    private Optional<Edit> editOf(TreePath node) {
        String mutator = mutant.mutator();
        if (!mutator.startsWith("RemoveConditionalMutator_")) {
            return edits.changeOf(mutator, mutant.description(), mutant.method())
                    .edit()
                    .apply(node);
        }
        // This mutator replaces a condition by a constant: ORDER for <, <=, > and >=, and EQUAL for all others.
        boolean fits = switch (node.getLeaf().getKind()) {
            case LESS_THAN, LESS_THAN_EQUAL, GREATER_THAN, GREATER_THAN_EQUAL -> mutator.contains("ORDER");
            case EQUAL_TO, NOT_EQUAL_TO -> mutator.contains("EQUAL");
            case CONDITIONAL_AND, CONDITIONAL_OR, LOGICAL_COMPLEMENT, PARENTHESIZED -> false;
            default -> mutator.contains("EQUAL") && node.getLeaf() instanceof ExpressionTree && isBranchCondition(node);
        };
        // A mutator whose name ends in ELSE always takes the jump. One that ends in IF never does.
        boolean value = mutator.endsWith("ELSE") == jumpsIfTrue(node);
        return fits ? Optional.of(source.replacing(node.getLeaf(), String.valueOf(value))) : Optional.empty();
    }

    private boolean isBranchCondition(TreePath node) {
        return switch (node.getParentPath().getLeaf().getKind()) {
            case LOGICAL_COMPLEMENT, ASSERT -> true;
            case PARENTHESIZED -> isBranchCondition(node.getParentPath());
            default -> edits.isCondition(node);
        };
    }

    /** Whether javac compiles that condition to a jump that is taken if it holds. */
    private static boolean jumpsIfTrue(TreePath condition) {
        TreePath parent = condition.getParentPath();
        boolean isLeft =
                parent.getLeaf() instanceof BinaryTree binary && binary.getLeftOperand() == condition.getLeaf();
        return switch (parent.getLeaf().getKind()) {
            case PARENTHESIZED -> jumpsIfTrue(parent);
            case LOGICAL_COMPLEMENT -> !jumpsIfTrue(parent);
            case CONDITIONAL_OR -> isLeft || jumpsIfTrue(parent);
            case CONDITIONAL_AND -> !isLeft && jumpsIfTrue(parent);
            case DO_WHILE_LOOP, ASSERT -> true;
            default -> false;
        };
    }
}
