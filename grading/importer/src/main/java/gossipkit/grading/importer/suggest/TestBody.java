package gossipkit.grading.importer.suggest;

import gossipkit.grading.remote.sequence.OutputLeniency;
import gossipkit.grading.remote.sequence.Sequence;
import gossipkit.grading.remote.sequence.Statement;
import gossipkit.grading.remote.sequence.Term;
import gossipkit.grading.remote.sequence.Term.Kind;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes the Java statements of one suggested test: the set-up calls, the last call and its assertions. */
final class TestBody {

    private static final int REPEATS_FOR_LOOP_MIN = 4;
    private static final String INDENT = "    ";

    private final Sequence sequence;
    private final TestImports imports;

    private final TestConventions conventions;
    private final JavaExpressions expressions;
    private final ResultAssertions assertions;
    private final List<String> lines = new ArrayList<>();

    TestBody(Sequence sequence, TestImports imports, ReferenceTypes types, TestConventions conventions) {
        this.sequence = sequence;
        this.imports = imports;

        this.conventions = conventions;
        this.expressions = new JavaExpressions(imports, types);
        this.assertions = new ResultAssertions(expressions, imports, types, conventions, lines::add);
    }

    List<String> write() {
        sequence.first(sequence.length() - 1).statements().forEach(this::arrange);
        foldRepeatsIntoLoops();
        if (lines.size() > 1) {
            lines.add("");
        }
        if (sequence.last().throwsException()) {
            expectException(sequence.last());
        } else {
            actAndAssert(sequence.last());
        }
        return lines;
    }

    private void arrange(Statement statement) {
        Optional<Term> variable = sequence.statements().stream()
                .flatMap(Statement::variables)
                .filter(one -> one.id() == statement.id())
                .findFirst();
        if (statement.throwsException()) {
            expectException(statement);
        } else if (variable.isPresent()) {
            // The last word of the class, as in "BankAccount account".
            assign(
                    statement,
                    variable.get()
                            .type()
                            .replaceFirst("(?:.*(\\p{Lu}\\p{Ll}+))?.*", "$1")
                            .replaceFirst("^$", "object"));
        } else {
            lines.add(expressions.of(statement.call()) + ";");
        }
    }

    private String assign(Statement statement, String wanted) {
        String name = expressions.declare(statement.id(), wanted);
        Optional<String> cast = expressions.castFor(statement, sequence);
        String type = cast.orElseGet(() -> expressions.resultType(statement, sequence));
        lines.add(type + " " + name + " = " + (cast.isPresent() ? "(" + type + ") " : "")
                + expressions.of(statement.call()) + ";");
        return name;
    }

    private void foldRepeatsIntoLoops() {
        for (int start = 0; start < lines.size(); start++) {
            String line = lines.get(start);
            int count = (int) lines.stream().skip(start).takeWhile(line::equals).count();
            if (count >= REPEATS_FOR_LOOP_MIN) {
                lines.subList(start, start + count).clear();
                lines.addAll(start, List.of("for (int i = 0; i < " + count + "; i++) {", INDENT + line, "}"));
            }
        }
    }

    private void expectException(Statement statement) {
        String type = expressions.typeOf(statement.result());
        String call = expressions.of(statement.call());
        // JUnit 4 has assertThrows only from 4.13.
        if (conventions.junit() == JunitVersion.JUPITER
                || conventions.junit() == JunitVersion.FOUR
                        && conventions.words().contains("assertThrows")) {
            lines.add(imports.assertion("assertThrows", type + ".class", "() -> " + call));
        } else {
            lines.addAll(List.of(
                    "try {",
                    INDENT + call + ";",
                    INDENT + imports.assertion("fail", "\"expected " + type + "\""),
                    "} catch (" + type + " expected) {",
                    INDENT + "// The call must throw.",
                    "}"));
        }
    }

    private void actAndAssert(Statement last) {
        Term call = putAssertedArgumentsInVariables(last);
        int start = lines.size();
        boolean prints = last.printed().kind() != Kind.ANY; // ANY is not asserted
        if (last.result().kind() != Kind.ANY && call.kind() != Kind.NEW) {
            boolean usedOnce = assertions.needsOneAssertion(last.result());
            String actual = usedOnce ? expressions.of(call) : assign(last, "result");
            assertions.expect(
                    last.result(),
                    call.isComparison() ? "Integer.signum(" + actual + ")" : actual,
                    !call.text().endsWith(";")); // the descriptor of an object result ends with ";"
        } else if (prints || !call.equals(last.call())) {
            lines.add(expressions.of(call) + ";");
        } else if (conventions.junit() == JunitVersion.JUPITER) {
            lines.add(imports.assertion("assertDoesNotThrow", "() -> " + expressions.of(call)));
        } else {
            lines.add(expressions.of(call) + "; // must not throw");
        }
        if (prints) {
            captureOutput(start, last.printed());
        }
        for (int index = 0; index < last.arguments().size(); index++) {
            assertions.expect(
                    last.arguments().get(index), expressions.of(call.arguments().get(index)), false);
        }
    }

    private Term putAssertedArgumentsInVariables(Statement last) {
        Term call = last.call();
        for (int index = 0; index < last.arguments().size(); index++) {
            if (last.arguments().get(index).kind() != Kind.ANY) {
                int id = sequence.length() + index;
                lines.add(expressions.argumentType(call, index) + " " + expressions.declare(id, "values") + " = "
                        + expressions.of(call.arguments().get(index)) + ";");
                call = call.withPart(index + (call.hasTarget() ? 1 : 0), Term.variable(id, ""));
            }
        }
        return call;
    }

    private void captureOutput(int start, Term expected) {
        String buffer = imports.name(ByteArrayOutputStream.class);
        String stream = imports.name(PrintStream.class);
        lines.subList(start, lines.size()).replaceAll(INDENT::concat);
        lines.addAll(
                start,
                List.of(
                        stream + " standardOut = System.out;",
                        buffer + " printedBytes = new " + buffer + "();",
                        "System.setOut(new " + stream + "(printedBytes, true, \"UTF-8\"));",
                        "try {"));
        lines.addAll(List.of("} finally {", INDENT + "System.setOut(standardOut);", "}"));
        lines.add("String printedText = printedBytes.toString(\"UTF-8\").replace(\"\\r\\n\", \"\\n\");");
        assertions.expect(
                expected.withText(OutputLeniency.apply(conventions.ignored(), expected.text())),
                conventions.ignored().stream().map(OutputLeniency::source).reduce("printedText", String::concat),
                false);
    }
}
