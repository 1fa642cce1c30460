package gossipkit.grading.importer.suggest;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.remote.sequence.Sequence;
import gossipkit.grading.remote.sequence.Statement;
import gossipkit.grading.remote.sequence.Term;
import gossipkit.grading.remote.sequence.Term.Kind;
import gossipkit.grading.remote.testrunner.TestName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;

/** Writes a JUnit class with the suggested tests of one task in one package. */
final class TestFile {

    static final Pattern NAME = Pattern.compile(".*Suggested\\d*Test\\.java");

    private static final int NAME_PART_CHARS_MAX = 16;

    private final String className;
    private final ReferenceTypes types;
    private final TestConventions conventions;
    private final TestImports imports;
    private final Map<String, String> methods = new LinkedHashMap<>();

    TestFile(String packageName, String name, ReferenceTypes types, TestConventions conventions) {
        this.className = ClassFiles.qualified(packageName, name);
        this.types = types;
        this.conventions = conventions;
        this.imports = new TestImports(packageName, conventions.junit(), types);
    }

    /** Adds a test, and returns how JUnit finds it. */
    TestName add(Sequence test) {
        JunitVersion junit = conventions.junit();
        String wanted = junit == JunitVersion.THREE ? "test" + StringUtils.capitalize(nameOf(test)) : nameOf(test);
        String name = wanted;
        for (int number = 2; methods.containsKey(name) || conventions.words().contains(name); number++) {
            name = wanted + "Case" + number;
        }
        boolean mayThrow = test.last().printed().kind() != Kind.ANY
                || test.calls().stream()
                        .flatMap(Term::nodes)
                        .filter(Term::isCall)
                        .flatMap(call -> types.overloads(call).stream())
                        .anyMatch(member -> member.getExceptionTypes().length > 0);
        methods.put(
                name,
                (junit == JunitVersion.THREE ? "" : "@" + imports.name(junit.marker) + "\n")
                        + "public void " + name + "()" + (mayThrow ? " throws Exception" : "") + " {\n"
                        + indented(String.join("\n", new TestBody(test, imports, types, conventions).write()))
                        + "}\n");
        return new TestName(junit.engine, List.of(className), name, "");
    }

    /** A name such as {@code feeOf100Is5} or {@code popAfterClearThrows}. */
    private static String nameOf(Sequence test) {
        Statement last = test.last();
        Term call = last.call();
        String calledName = call.kind() == Kind.NEW ? "constructor" : call.name();
        Term before = test.calls().get(Math.max(0, test.length() - 2));
        List<Term> arguments =
                call.arguments().isEmpty() && before.kind() == Kind.NEW ? before.arguments() : call.arguments();
        List<String> words =
                arguments.stream().flatMap(one -> wordFor(one).stream()).toList();
        String input = words.isEmpty() || words.size() < arguments.size() || words.size() > 2
                ? ""
                : (call.arguments().isEmpty() ? "For" : "Of") + String.join("And", words);
        String previousCall =
                before == call || before.kind() == Kind.NEW ? "" : "After" + StringUtils.capitalize(before.name());
        String outcome = wordFor(last.result())
                .map("Is"::concat)
                .orElse(call.returnsNothing() || call.kind() == Kind.NEW ? "Works" : "IsCorrect");
        return calledName
                + input
                + previousCall
                + (last.throwsException() ? "Throws" : last.printed().text().isEmpty() ? outcome : "Prints");
    }

    private static Optional<String> wordFor(Term value) {
        if (value.kind() == Kind.NULL) {
            return Optional.of("Null");
        } else if (value.kind() != Kind.LITERAL || value.text().isEmpty()) {
            return Optional.of("Empty")
                    .filter(any -> (value.isContainer() || ArgumentDomain.isText(value))
                            && value.parts().isEmpty());
        }
        String text = ReferenceConstants.numberOf(value)
                .map(number -> number.stripTrailingZeros().toPlainString().replace("-", "Minus"))
                .orElse(value.text());
        return Optional.of(StringUtils.capitalize(text.toLowerCase(Locale.ROOT)))
                .filter(word -> word.matches("\\p{Alnum}{1," + NAME_PART_CHARS_MAX + "}"));
    }

    private static String indented(String block) {
        return block.indent(4).replaceAll("(?m)^ +$", "");
    }

    /** Comments a test out, since JUnit 3 cannot disable tests, and a skipped hidden check would lose its points. */
    void disable(TestName test, String reason) {
        methods.put(test.method(), ("Disabled: " + reason + "\n" + method(test)).replaceAll("(?m)^(?=.)", "// "));
    }

    String method(TestName test) {
        return methods.get(test.method());
    }

    String path() {
        return className.replace('.', '/') + ".java";
    }

    String source() {
        String superclass =
                conventions.junit() == JunitVersion.THREE ? " extends " + imports.name(JunitVersion.THREE.marker) : "";
        return imports.packageAndImports()
                + "/** Generated tests. They expect what the reference does: keep only those that the exercise's text justifies. */\n"
                + "public class " + ClassFiles.simpleName(className) + superclass + " {\n\n"
                + indented(String.join("\n", methods.values()))
                + "}\n";
    }
}
