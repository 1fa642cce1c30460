package gossipkit.grading.importer;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.util.TreePath;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.importer.JavaText.Edit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.pitest.classinfo.ClassName;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.gregor.GregorMutater;
import org.pitest.mutationtest.engine.gregor.config.Mutator;

/**
 * Turns PIT's bytecode mutations of a class into edits of its source, since the kit stores mutants as readable diffs. A
 * mutation of compiler-generated code has no such edit, and is left out.
 */
final class SourceMutations {

    private static final Map<String, String> BOUNDARIES = Map.of("<", "<=", "<=", "<", ">", ">=", ">=", ">");
    private static final Map<String, String> NEGATIONS =
            Map.of("==", "!=", "!=", "==", "<", ">=", "<=", ">", ">", "<=", ">=", "<");
    private static final Map<String, String> MATH = Map.ofEntries(
            Map.entry("+", "-"),
            Map.entry("-", "+"),
            Map.entry("*", "/"),
            Map.entry("/", "*"),
            Map.entry("%", "*"),
            Map.entry("&", "|"),
            Map.entry("|", "&"),
            Map.entry("^", "&"),
            Map.entry("<<", ">>"),
            Map.entry(">>", "<<"),
            Map.entry(">>>", "<<"));

    /** Extracts the new return value from PIT's description of a mutation. */
    private static final Pattern RETURNED = Pattern.compile(" with (?:Boolean\\.)?(\"\"|[\\w.]+) for ");

    private final JavaText source;

    /**
     * A mutation as an edit of one source file.
     *
     * @param kind a word for the mutant's id, such as {@code boundary}
     * @param what a description of the change that quotes no code
     * @param method the name of the mutated method; empty outside methods
     * @param text the whole file after the edit
     */
    record Mutation(String file, int line, String kind, String what, String method, String text) {}

    record Change(String kind, String what, Function<TreePath, Optional<Edit>> edit) {}

    SourceMutations(JavaText source) {
        this.source = source;
    }

    /** For each mutation of PIT's default mutators, the edits that may stand for it: none, one or several. */
    static List<List<Mutation>> of(SubjectSources sources, CompiledSubject compiled) {
        GregorMutater pit = new GregorMutater(
                name -> Optional.ofNullable(compiled.classes().get(name.replace('/', '.'))),
                method -> true,
                Mutator.newDefaults());
        Map<String, SourceMutations> files = new HashMap<>();
        sources.files()
                .forEach((file, text) ->
                        files.put(file, new SourceMutations(JavaText.parse(text).orElseThrow())));
        List<List<Mutation>> all = new ArrayList<>();
        compiled.writtenClasses().stream()
                .flatMap(name -> pit.findMutations(ClassName.fromString(name)).stream())
                .sorted(Comparator.comparing(MutationDetails::getFilename)
                        .thenComparingInt(MutationDetails::getLineNumber)
                        .thenComparing(MutationDetails::getMutator))
                .forEach(details -> {
                    String file = compiled.fileOf(details.getClassName().asJavaName());
                    List<Mutation> edits = files.get(file).asEdits(file, details);
                    // PIT also replaces "return true" with itself.
                    List<Mutation> changing = edits.stream()
                            .filter(one -> !one.text().equals(sources.files().get(one.file())))
                            .toList();
                    if (edits.isEmpty() || !changing.isEmpty()) {
                        all.add(changing);
                    }
                });
        return all;
    }

    /** Returns an edit for each matching place in the statement, since javac may give an operator any of its lines. */
    private List<Mutation> asEdits(String file, MutationDetails details) {
        String mutator = details.getMutator().substring(details.getMutator().lastIndexOf('.') + 1);
        Change change = changeOf(mutator, details.getDescription(), details.getMethod());
        return source.nodes().stream()
                .filter(node -> isAt(node, details.getLineNumber()))
                .flatMap(node -> change.edit().apply(node).stream()
                        .map(edit -> new Mutation(
                                file,
                                source.lineAt(edit.start()),
                                change.kind(),
                                change.what(),
                                around(node, MethodTree.class)
                                        .map(method -> method.getName().toString())
                                        .orElse(""),
                                source.with(edit))))
                .toList();
    }

    private boolean isAt(TreePath node, int line) {
        return around(node, StatementTree.class)
                .filter(source::isWritten)
                .filter(statement ->
                        source.lineAt(source.start(statement)) <= line && line <= source.lineAt(source.end(statement)))
                .isPresent();
    }

    /** The innermost node of that kind which contains this node, or is this node. */
    static <T> Optional<T> around(TreePath node, Class<T> kind) {
        return StreamSupport.stream(node.spliterator(), false)
                .filter(kind::isInstance)
                .map(kind::cast)
                .findFirst();
    }

    Change changeOf(String mutator, String description, String method) {
        return switch (mutator) {
            case "ConditionalsBoundaryMutator" ->
                new Change("boundary", "a boundary is off by one", node -> operator(node.getLeaf(), BOUNDARIES));
            case "NegateConditionalsMutator" -> new Change("condition", "a condition is negated", this::negationEdit);
            case "MathMutator", "IncrementsMutator" ->
                new Change("operator", "an operator is replaced", node -> mathEdit(node.getLeaf()));
            case "InvertNegsMutator" ->
                new Change(
                        "sign", "a minus sign is missing", node -> withoutUnary(Tree.Kind.UNARY_MINUS, node.getLeaf()));
            case "VoidMethodCallMutator" ->
                new Change("call", "a call is missing", node -> withoutCall(node, description));
            default ->
                new Change(
                        "result",
                        "a result is replaced",
                        node -> result(node, description, method.contains("lambda$")));
        };
    }

    private Optional<Edit> operator(Tree node, Map<String, String> replacements) {
        return node instanceof BinaryTree binary
                ? replaceOperatorBetween(binary.getLeftOperand(), binary.getRightOperand(), replacements::get)
                : Optional.empty();
    }

    private Optional<Edit> replaceOperatorBetween(Tree left, Tree right, UnaryOperator<String> replacement) {
        int start = source.end(left);
        String operator = source.code(start, source.start(right));
        return Optional.ofNullable(replacement.apply(operator))
                .map(other -> new Edit(start, source.start(right), " " + other + " "));
    }

    private Optional<Edit> withoutUnary(Tree.Kind operator, Tree node) {
        return node.getKind() == operator
                        && node instanceof UnaryTree unary
                        && !(unary.getExpression() instanceof LiteralTree)
                ? Optional.of(source.replacing(node, source.textOf(unary.getExpression())))
                : Optional.empty();
    }

    private Optional<Edit> negationEdit(TreePath path) {
        Tree node = path.getLeaf();
        boolean isSimple = node instanceof ExpressionTree
                && !(joinsConditions(node) || node instanceof ParenthesizedTree || node instanceof LiteralTree);
        return operator(node, NEGATIONS)
                .or(() -> withoutUnary(Tree.Kind.LOGICAL_COMPLEMENT, node))
                .or(() -> isSimple && isCondition(path)
                        ? Optional.of(source.replacing(node, "!(" + source.textOf(node) + ")"))
                        : Optional.empty());
    }

    private static boolean joinsConditions(Tree node) {
        return node.getKind() == Tree.Kind.CONDITIONAL_AND || node.getKind() == Tree.Kind.CONDITIONAL_OR;
    }

    boolean isCondition(TreePath expression) {
        Tree parent = expression.getParentPath().getLeaf();
        return switch (parent.getKind()) {
            case IF, WHILE_LOOP, DO_WHILE_LOOP, FOR_LOOP -> true;
            case CONDITIONAL_EXPRESSION -> ((ConditionalExpressionTree) parent).getCondition() == expression.getLeaf();
            case CASE ->
                source.code(source.start(parent), source.start(expression.getLeaf()))
                        .endsWith("when");
            case PARENTHESIZED -> isCondition(expression.getParentPath());
            default -> joinsConditions(parent);
        };
    }

    private Optional<Edit> mathEdit(Tree node) {
        if (node instanceof CompoundAssignmentTree assignment) {
            return replaceOperatorBetween(
                    assignment.getVariable(),
                    assignment.getExpression(),
                    operator -> MATH.get(operator.replace("=", "")) + "=");
        } else if (node instanceof UnaryTree step && node.getKind().name().endsWith("CREMENT")) {
            String other = node.getKind().name().endsWith("INCREMENT") ? "--" : "++";
            String variable = source.textOf(step.getExpression());
            return Optional.of(source.replacing(
                    step, node.getKind().name().startsWith("PREFIX") ? other + variable : variable + other));
        }
        return operator(node, MATH).or(() -> withoutUnary(Tree.Kind.BITWISE_COMPLEMENT, node));
    }

    private Optional<Edit> withoutCall(TreePath node, String description) {
        Tree parent = node.getParentPath().getLeaf();
        if (!(node.getLeaf() instanceof MethodInvocationTree call)
                || !description.endsWith(
                        "::" + call.getMethodSelect().toString().replaceFirst("(?s).*[.>]", ""))) {
            return Optional.empty();
        }
        return Optional.of(source.replacing(parent instanceof ExpressionStatementTree ? parent : call, "{}"));
    }

    private Optional<Edit> result(TreePath node, String description, boolean ofLambda) {
        Matcher value = RETURNED.matcher(description);
        Tree result = null;
        if (node.getLeaf() instanceof ReturnTree statement
                && (!ofLambda || around(node, LambdaExpressionTree.class).isPresent())) {
            result = statement.getExpression();
        } else if (node.getLeaf() instanceof LambdaExpressionTree lambda && ofLambda) {
            result = lambda.getBody();
        }
        if (!(result instanceof ExpressionTree) || !value.find()) {
            return Optional.empty();
        }
        String pitValue = value.group(1);
        String text = pitValue.contains(".empty")
                ? (pitValue.startsWith("Stream") ? "java.util.stream." : "java.util.") + pitValue + "()"
                : pitValue.toLowerCase(Locale.ROOT);
        String returnType = description.split(" ")[1]; // as in "replaced Long return value with ..."
        return Optional.of(source.replacing(
                result, Map.of("Double", "0.0", "Float", "0f", "Long", "0L").getOrDefault(returnType, text)));
    }
}
