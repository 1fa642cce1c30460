package gossipkit.grading.importer;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.importer.JavaText.Edit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.pitest.mutationtest.engine.MutationDetails;

/**
 * Turns PIT's bytecode mutations of a class into edits of its source, since the kit stores mutants as readable diffs. A
 * mutation of compiler-generated code has no such edit, and is left out.
 */
final class SourceMutations {

    private static final Map<String, String> BOUNDARIES = Map.of("<", "<=", "<=", "<", ">", ">=", ">=", ">");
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
     * @param texts the whole file after the edit. The first text that compiles counts: a later one may skip side effects
     */
    record Mutation(String file, int line, String kind, String what, String method, List<String> texts) {}

    /**
     * @param edit the shortest edit that shows the mutation at a node; empty if it does not apply there
     * @param evaluating that edit in a form that keeps side effects; empty if it keeps them already
     */
    record Change(
            String kind,
            String what,
            Function<TreePath, Optional<Edit>> edit,
            BiFunction<TreePath, Edit, Optional<Edit>> evaluating) {

        Change(String kind, String what, Function<TreePath, Optional<Edit>> edit) {
            this(kind, what, edit, (node, plain) -> Optional.empty());
        }
    }

    SourceMutations(JavaText source) {
        this.source = source;
    }

    /** For each mutation of PIT's default group, the edits that may stand for it: none, one or several. */
    static List<List<Mutation>> of(SortedMap<String, String> sources, CompiledSubject compiled) {
        Map<String, SourceMutations> files = new HashMap<>();
        sources.forEach((file, text) ->
                files.put(file, new SourceMutations(JavaText.parse(text).orElseThrow())));
        List<List<Mutation>> all = new ArrayList<>();
        new PitEngine(compiled, "DEFAULTS")
                .mutations().stream()
                        .sorted(Comparator.comparing(MutationDetails::getFilename)
                                .thenComparingInt(MutationDetails::getLineNumber)
                                .thenComparing(MutationDetails::getMutator))
                        .forEach(details -> {
                            String file = compiled.fileOf(details.getClassName().asJavaName());
                            List<Mutation> edits = files.get(file).asEdits(file, details);
                            // Before a finally block, PIT also replaces "return true" with itself.
                            List<Mutation> changing = edits.stream()
                                    .filter(one -> !one.texts().contains(sources.get(file)))
                                    .toList();
                            if (edits.isEmpty() || !changing.isEmpty()) {
                                all.add(changing);
                            }
                        });
        return all;
    }

    /** Returns an edit for each matching place in the statement, since javac may give an operator any of its lines. */
    private List<Mutation> asEdits(String file, MutationDetails details) {
        String mutator = ClassFiles.simpleName(details.getMutator());
        Change change = changeOf(mutator, details.getDescription(), details.getMethod());
        return source.nodes().stream()
                .filter(node -> mayHaveLine(node, details.getLineNumber()))
                .flatMap(node -> change.edit().apply(node).stream()
                        .map(edit -> new Mutation(
                                file,
                                source.lineAt(edit.start()),
                                change.kind(),
                                change.what(),
                                around(node, MethodTree.class)
                                        .map(method -> method.getName().toString())
                                        .orElse(""),
                                Stream.concat(change.evaluating().apply(node, edit).stream(), Stream.of(edit))
                                        .map(source::with)
                                        .toList())))
                .toList();
    }

    /** javac may give an instruction any line from the start of its statement to the end of its expression. */
    boolean mayHaveLine(TreePath node, int line) {
        Tree whole = wholeExpression(node);
        Tree first = around(node, StatementTree.class)
                .filter(statement -> statement.getKind() != Tree.Kind.DO_WHILE_LOOP)
                .map(Tree.class::cast)
                .orElse(whole);
        return source.isWritten(first)
                && source.isWritten(whole)
                && source.lineAt(source.start(first)) <= line
                && line <= source.lineAt(source.end(whole));
    }

    static Tree wholeExpression(TreePath node) {
        TreePath parent = node.getParentPath();
        return parent.getLeaf() instanceof ExpressionTree ? wholeExpression(parent) : node.getLeaf();
    }

    /** The innermost node of that kind which contains this node, or is this node. */
    private static <T> Optional<T> around(TreePath node, Class<T> kind) {
        return StreamSupport.stream(node.spliterator(), false)
                .filter(kind::isInstance)
                .map(kind::cast)
                .findFirst();
    }

    Change changeOf(String mutator, String description, String method) {
        EvaluatingEdits evaluating = new EvaluatingEdits(source);
        return switch (mutator.replaceFirst("_.*", "")) {
            case "ConditionalsBoundaryMutator" ->
                new Change("boundary", "a boundary is off by one", node -> operator(node.getLeaf(), BOUNDARIES));
            case "RemoveConditionalMutator" ->
                new Change(
                        "condition",
                        "a condition is ignored",
                        node -> new ConditionJumps(source)
                                .forcedValue(node, mutator)
                                .map(value -> source.replacing(node.getLeaf(), value.toString())),
                        evaluating::condition);
            case "MathMutator" ->
                new Change(
                        "operator",
                        "an operator is replaced",
                        node -> stepsIntCounter(node) ? Optional.empty() : mathEdit(node.getLeaf()));
            case "IncrementsMutator" ->
                new Change("operator", "an operator is replaced", node -> mathEdit(node.getLeaf()));
            case "InvertNegsMutator" ->
                new Change(
                        "sign", "a minus sign is missing", node -> withoutUnary(Tree.Kind.UNARY_MINUS, node.getLeaf()));
            case "VoidMethodCallMutator" ->
                new Change("call", "a call is missing", node -> withoutCall(node, description), evaluating::call);
            default ->
                new Change(
                        "result",
                        "a result is replaced",
                        node -> result(node, description, method.contains("lambda$")),
                        evaluating::result);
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

    /** Whether that is the {@code i++} of {@code for (int i = ...)}, which javac compiles without arithmetic. */
    private static boolean stepsIntCounter(TreePath node) {
        return node.getLeaf() instanceof UnaryTree
                && node.getParentPath().getParentPath().getLeaf() instanceof ForLoopTree loop
                && loop.getUpdate().contains(node.getParentPath().getLeaf())
                && loop.getInitializer().stream()
                        .anyMatch(first -> first instanceof VariableTree counter
                                && String.valueOf(counter.getType()).equals("int"));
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
