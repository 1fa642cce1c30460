package gossipkit.grading.instructor.suggest;

import gossipkit.grading.remote.sequence.Literals;
import gossipkit.grading.remote.sequence.ResultMatcher;
import gossipkit.grading.remote.sequence.Sequence;
import gossipkit.grading.remote.sequence.Statement;
import gossipkit.grading.remote.sequence.Term;
import gossipkit.grading.remote.sequence.Term.Kind;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.RecordComponent;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes the statements of one test. {@link ResultMatcher} must judge a result as these assertions do. */
final class TestBody {

    private static final int LOOP_MIN = 4;
    private static final String INDENT = "    ";

    /** An expected floating-point number keeps so many digits more than its tolerance has. */
    private static final int GUARD_DIGITS = 3;

    private final Sequence sequence;
    private final Imports imports;
    private final ReferenceTypes types;
    private final TestConventions conventions;
    private final JavaExpressions expressions;
    private final List<String> lines = new ArrayList<>();

    TestBody(Sequence sequence, Imports imports, ReferenceTypes types, TestConventions conventions) {
        this.sequence = sequence;
        this.imports = imports;
        this.types = types;
        this.conventions = conventions;
        this.expressions = new JavaExpressions(imports, types);
    }

    List<String> write() {
        sequence.first(sequence.length() - 1).statements().forEach(this::arrange);
        foldRepeats();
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
        lines.add(expressions.resultType(statement, sequence) + " " + name + " = " + expressions.of(statement.call())
                + ";");
        return name;
    }

    private void foldRepeats() {
        for (int start = 0; start < lines.size(); start++) {
            String line = lines.get(start);
            int count = (int) lines.stream().skip(start).takeWhile(line::equals).count();
            if (count >= LOOP_MIN) {
                lines.subList(start, start + count).clear();
                lines.addAll(start, List.of("for (int i = 0; i < " + count + "; i++) {", INDENT + line, "}"));
            }
        }
    }

    private void expectException(Statement statement) {
        String type = expressions.typeOf(statement.result());
        String call = expressions.of(statement.call());
        // JUnit 4 has assertThrows only from 4.13.
        if (conventions.junit() == JunitVersion.FIVE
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
        Term call = withNamedArguments(last);
        int start = lines.size();
        boolean prints = last.printed().kind() != Kind.ANY;
        if (last.result().kind() != Kind.ANY && call.kind() != Kind.NEW) {
            boolean usedOnce = last.result().isExact() || last.result().parts().isEmpty() || isFlatArray(last.result());
            expect(
                    last.result(),
                    usedOnce ? expressions.of(call) : assign(last, "result"),
                    !call.text().endsWith(";"));
        } else if (prints || !call.equals(last.call())) {
            lines.add(expressions.of(call) + ";");
        } else if (conventions.junit() == JunitVersion.FIVE) {
            lines.add(imports.assertion("assertDoesNotThrow", "() -> " + expressions.of(call)));
        } else {
            lines.add(expressions.of(call) + "; // must not throw");
        }
        if (prints) {
            captureOutput(start, last.printed());
        }
        for (int index = 0; index < last.arguments().size(); index++) {
            expect(last.arguments().get(index), expressions.of(call.arguments().get(index)), false);
        }
    }

    /** Puts each argument that is asserted after the call into a variable. */
    private Term withNamedArguments(Statement last) {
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
        expect(expected, "printedBytes.toString(\"UTF-8\").replace(\"\\r\\n\", \"\\n\")", false);
    }

    private void expect(Term expected, String actual, boolean primitive) {
        if (expected.kind() == Kind.NULL || expected.kind() == Kind.OBJECT) {
            add(expected.kind() == Kind.NULL ? "assertNull" : "assertNotNull", actual);
        } else if (expected.isLiteralOf(Boolean.class) && primitive) {
            add(Boolean.parseBoolean(expected.text()) ? "assertTrue" : "assertFalse", actual);
        } else if (expected.isFloatingPoint()) {
            expectNear(expected, actual);
        } else if (expected.isExact()) {
            add(
                    "assertEquals",
                    primitive || conventions.junit() == JunitVersion.FIVE
                            ? plain(expected)
                            : expressions.boxed(withoutClasses(expected)),
                    actual);
        } else if (isFlatArray(expected)) {
            add("assertArrayEquals", plain(expected), actual);
        } else if (expected.kind() != Kind.ANY) {
            expectParts(expected, actual);
        }
    }

    private void expectNear(Term expected, String actual) {
        Term tolerance = Literals.of(ResultMatcher.tolerance(expected, conventions.tolerance()));
        int scale = Constants.numberOf(tolerance).orElseThrow().scale() + GUARD_DIGITS;
        Term rounded = Constants.numberOf(expected)
                .map(exact -> expected.withText(
                        exact.setScale(scale, RoundingMode.HALF_UP).toString()))
                .orElse(expected);
        add("assertEquals", plain(rounded), actual, plain(tolerance));
    }

    /** Whether one assertArrayEquals can compare it. */
    private boolean isFlatArray(Term expected) {
        return conventions.junit() != JunitVersion.THREE
                && expected.kind() == Kind.ARRAY
                && expected.parts().stream().allMatch(part -> part.isExact() || isFlatArray(part));
    }

    private void expectParts(Term expected, String actual) {
        List<Term> parts = expected.parts();
        if (expected.isContainer()) {
            add(
                    "assertEquals",
                    Integer.toString(parts.size()),
                    actual + (expected.kind() == Kind.ARRAY ? ".length" : ".size()"));
        }
        if (expected.kind() == Kind.SET || expected.kind() == Kind.BAG) {
            List<Term> exact = parts.stream().filter(Term::isExact).toList();
            if (!exact.isEmpty()) {
                add(
                        "assertTrue",
                        actual + ".containsAll(" + plain(Term.of(Kind.LIST, "").with(exact)) + ")");
            }
            return;
        }
        for (int index = 0; index < parts.size(); index++) {
            Term part = parts.get(index);
            switch (expected.kind()) {
                case ARRAY ->
                    expect(
                            part,
                            actual + "[" + index + "]",
                            types.get(expected.type()).isPrimitive());
                case LIST -> expect(part, actual + ".get(" + index + ")", false);
                case OPTIONAL -> expect(part, actual + ".get()", false);
                case NEW -> {
                    RecordComponent component = types.get(expected.type()).getRecordComponents()[index];
                    expect(
                            part,
                            actual + "." + component.getName() + "()",
                            component.getType().isPrimitive());
                }
                default -> {
                    if (expected.kind() == Kind.MAP && part.parts().get(0).isExact()) {
                        expect(
                                part.parts().get(1),
                                actual + ".get(" + plain(part.parts().get(0)) + ")",
                                false);
                    }
                }
            }
        }
    }

    private String plain(Term expected) {
        return expressions.of(withoutClasses(expected));
    }

    /** The class of an expected collection does not matter to equals. */
    private static Term withoutClasses(Term expected) {
        return expected.map(node -> node.isContainer() && node.kind() != Kind.ARRAY
                ? Term.of(node.kind(), "").with(node.parts())
                : node);
    }

    private void add(String assertion, String... arguments) {
        lines.add(imports.assertion(assertion, arguments));
    }
}
