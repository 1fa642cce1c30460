package gossipkit.grading.instructor.importing;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.CallableDeclaration;
import com.github.javaparser.ast.expr.AssignExpr;
import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.BooleanLiteralExpr;
import com.github.javaparser.ast.expr.EnclosedExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.UnaryExpr;
import com.github.javaparser.ast.nodeTypes.NodeWithCondition;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import com.github.javaparser.ast.stmt.ForStmt;
import com.github.javaparser.ast.stmt.ReturnStmt;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.SubjectSources;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.pitest.classinfo.ClassName;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.gregor.GregorMutater;
import org.pitest.mutationtest.engine.gregor.config.Mutator;

/**
 * PIT's mutations of a class, as edits of its source. PIT changes class files, but a known mistake is a diff that people
 * can read. A mutation of code that only the compiler wrote has no such edit, and is left out.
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

    /** What is returned instead, by how PIT's description names it. */
    private static final Pattern RETURNED = Pattern.compile(" with (?:Boolean\\.)?(\"\"|[\\w.]+) for ");

    private final String file;
    private final JavaText source;

    /**
     * One mutation.
     *
     * @param kind a word for its id
     * @param what it is, without any of the code
     * @param method the name of the method that it is in; empty if there is none
     * @param description PIT's own
     * @param text the whole file with it
     */
    record Mutation(String file, int line, String kind, String what, String method, String description, String text) {}

    private record Change(String kind, String what, Function<Node, Optional<JavaText.Edit>> edit) {}

    private SourceMutations(String file, String text) {
        this.file = file;
        this.source = JavaText.parse(file, text);
    }

    /** Those of PIT's default mutators, in the order of the sources. */
    static List<Mutation> of(SubjectSources sources, CompiledSubject compiled) {
        GregorMutater pit = new GregorMutater(
                name -> Optional.ofNullable(compiled.classes().get(name.replace('/', '.'))),
                method -> true,
                Mutator.newDefaults());
        List<MutationDetails> found = compiled.classes().keySet().stream()
                .flatMap(name -> pit.findMutations(ClassName.fromString(name)).stream())
                .sorted(Comparator.comparingInt(MutationDetails::getLineNumber)
                        .thenComparing(MutationDetails::getMutator))
                .toList();
        Map<String, Mutation> byText = new LinkedHashMap<>();
        sources.files().forEach((file, text) -> {
            SourceMutations inFile = new SourceMutations(file, text);
            found.stream()
                    .filter(details -> details.getFilename().equals(file))
                    .flatMap(inFile::asEdits)
                    .filter(mutation -> !mutation.text().equals(text))
                    .forEach(mutation -> byText.putIfAbsent(mutation.text(), mutation));
        });
        return List.copyOf(byText.values());
    }

    /** PIT tells only the line, so each place in it that fits is taken. */
    private Stream<Mutation> asEdits(MutationDetails details) {
        int line = details.getLineNumber();
        return changeOf(details).stream()
                .flatMap(change -> source.unit().stream()
                        .filter(node -> node.getRange()
                                .filter(range -> range.begin.line <= line && line <= range.end.line)
                                .isPresent())
                        .sorted(Comparator.comparingInt(source::start))
                        .flatMap(node -> change.edit().apply(node).stream()
                                .map(edit -> new Mutation(
                                        file,
                                        line,
                                        change.kind(),
                                        change.what(),
                                        methodAround(node),
                                        details.getDescription()
                                                .replaceFirst(" for .*", "")
                                                .replaceAll("\\S+::", ""),
                                        source.with(List.of(edit))))));
    }

    private static String methodAround(Node node) {
        return Stream.iterate(
                        Optional.of(node), Optional::isPresent, one -> one.get().getParentNode())
                .flatMap(Optional::stream)
                .flatMap(one -> one instanceof CallableDeclaration<?> method
                        ? Stream.of(method.getNameAsString())
                        : Stream.empty())
                .findFirst()
                .orElse("");
    }

    private Optional<Change> changeOf(MutationDetails details) {
        String mutator = details.getMutator().substring(details.getMutator().lastIndexOf('.') + 1);
        String description = details.getDescription();
        return Optional.ofNullable(
                switch (mutator) {
                    case "ConditionalsBoundaryMutator" ->
                        new Change("boundary", "a boundary is off by one", node -> operator(node, BOUNDARIES));
                    case "NegateConditionalsMutator" ->
                        new Change("condition", "a condition is negated", this::negation);
                    case "MathMutator", "IncrementsMutator" ->
                        new Change("operator", "an operator is replaced", this::math);
                    case "InvertNegsMutator" -> new Change("sign", "a minus sign is missing", this::withoutMinus);
                    case "VoidMethodCallMutator" ->
                        new Change("call", "a call is missing", node -> withoutCall(node, description));
                    default ->
                        mutator.contains("Return")
                                ? new Change("result", "a result is replaced", node -> result(node, description))
                                : null;
                });
    }

    private Optional<JavaText.Edit> operator(Node node, Map<String, String> replacements) {
        return node instanceof BinaryExpr binary
                ? Optional.ofNullable(replacements.get(binary.getOperator().asString()))
                        .map(other -> between(binary.getLeft(), binary.getRight(), other))
                : Optional.empty();
    }

    private JavaText.Edit between(Node left, Node right, String operator) {
        return new JavaText.Edit(source.end(left), source.start(right), " " + operator + " ");
    }

    private JavaText.Edit replaced(Node node, String text) {
        return new JavaText.Edit(source.start(node), source.end(node), text);
    }

    private Optional<JavaText.Edit> negation(Node node) {
        return operator(node, NEGATIONS)
                .or(() -> Optional.of(node)
                        .filter(one -> one instanceof Expression
                                && !(one instanceof BinaryExpr
                                        || one instanceof EnclosedExpr
                                        || one instanceof BooleanLiteralExpr))
                        .filter(SourceMutations::isCondition)
                        .map(one -> replaced(
                                one,
                                one instanceof UnaryExpr not
                                        ? source.textOf(not.getExpression())
                                        : "!(" + source.textOf(one) + ")")));
    }

    private static boolean isCondition(Node node) {
        Node parent = node.getParentNode().orElseThrow();
        return parent instanceof NodeWithCondition<?> branch && branch.getCondition() == node
                || parent instanceof ForStmt loop && loop.getCompare().orElse(null) == node
                || parent instanceof BinaryExpr both
                        && both.getOperator().asString().matches("&&|\\|\\|")
                || parent instanceof EnclosedExpr && isCondition(parent);
    }

    private Optional<JavaText.Edit> math(Node node) {
        if (node instanceof AssignExpr assignment) {
            return Optional.ofNullable(
                            MATH.get(assignment.getOperator().asString().replace("=", "")))
                    .map(other -> between(assignment.getTarget(), assignment.getValue(), other + "="));
        } else if (node instanceof UnaryExpr step
                && step.getOperator().asString().length() == 2) {
            String other = step.getOperator().asString().equals("++") ? "--" : "++";
            String variable = source.textOf(step.getExpression());
            return Optional.of(replaced(step, step.isPrefix() ? other + variable : variable + other));
        }
        return operator(node, MATH);
    }

    private Optional<JavaText.Edit> withoutMinus(Node node) {
        return node instanceof UnaryExpr minus
                        && minus.getOperator() == UnaryExpr.Operator.MINUS
                        && !minus.getExpression().isLiteralExpr()
                ? Optional.of(replaced(minus, source.textOf(minus.getExpression())))
                : Optional.empty();
    }

    private Optional<JavaText.Edit> withoutCall(Node node, String description) {
        return node instanceof ExpressionStmt statement
                        && statement.getExpression() instanceof MethodCallExpr call
                        && description.endsWith("::" + call.getNameAsString())
                ? Optional.of(replaced(statement, "{}"))
                : Optional.empty();
    }

    private Optional<JavaText.Edit> result(Node node, String description) {
        Matcher value = RETURNED.matcher(description);
        if (!(node instanceof ReturnStmt statement) || !value.find()) {
            return Optional.empty();
        }
        String named = value.group(1);
        String text = named.contains(".empty")
                ? (named.startsWith("Stream") ? "java.util.stream." : "java.util.") + named + "()"
                : named.toLowerCase(Locale.ROOT);
        return statement.getExpression().map(old -> replaced(old, text));
    }
}
