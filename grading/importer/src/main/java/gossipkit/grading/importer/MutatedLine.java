package gossipkit.grading.importer;

import com.sun.source.tree.BinaryTree;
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
                .filter(node ->
                        edits.mayHaveLine(node, mutant.line()) && editOf(node).isPresent())
                .sorted(Comparator.comparingInt((TreePath node) -> source.end(node.getLeaf()))
                        .thenComparingInt(node -> -source.start(node.getLeaf())))
                .toList();
        if (places.stream().map(SourceMutations::wholeExpression).distinct().count() != 1) {
            return Optional.empty();
        }
        List<? extends Mutant> alike = all.stream()
                .filter(other -> isSameKind(other) && edits.mayHaveLine(places.get(0), other.line()))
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

    /** Whether javac adds or inverts jumps for that node, in the mutated line. */
    private boolean hasImplicitJumps(TreePath node) {
        Kind kind = node.getLeaf().getKind();
        if (WITH_GENERATED_JUMPS.contains(kind)) {
            return source.lineAt(source.start(node.getLeaf())) == mutant.line();
        }
        boolean mayBeGuard = node.getParentPath().getLeaf().getKind() == Kind.CASE;
        return (kind == Kind.CONDITIONAL_EXPRESSION || mayBeGuard)
                && edits.mayHaveLine(node, mutant.line())
                && new ConditionJumps(source).isBranchCondition(node);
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
        return edits.changeOf(mutant.mutator(), mutant.description(), mutant.method())
                .edit()
                .apply(node);
    }
}
