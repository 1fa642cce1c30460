package gossipkit.grading.importer.suggest;

import gossipkit.grading.remote.sequence.LiteralTerms;
import gossipkit.grading.remote.sequence.ResultMatcher;
import gossipkit.grading.remote.sequence.Term;
import gossipkit.grading.remote.sequence.Term.Kind;
import java.lang.reflect.RecordComponent;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.Consumer;

/** Writes the assertions on one result in a suggested test. {@link ResultMatcher} must judge results the same way. */
record ResultAssertions(
        JavaExpressions expressions,
        TestImports imports,
        ReferenceTypes types,
        TestConventions conventions,
        Consumer<String> lines) {

    /** An expected floating-point number keeps this many digits more than its tolerance has. */
    private static final int GUARD_DIGITS = 3;

    /** Whether one assertion is enough, so that the result needs no variable. */
    boolean needsOneAssertion(Term expected) {
        return expected.isExact() || expected.parts().isEmpty() || fitsAssertArrayEquals(expected);
    }

    void expect(Term expected, String actual, boolean actualIsPrimitive) {
        if (expected.kind() == Kind.NULL || expected.kind() == Kind.OBJECT) {
            add(expected.kind() == Kind.NULL ? "assertNull" : "assertNotNull", actual);
        } else if (expected.isLiteralOf(Boolean.class) && actualIsPrimitive) {
            add(Boolean.parseBoolean(expected.text()) ? "assertTrue" : "assertFalse", actual);
        } else if (expected.isFloatingPoint()) {
            expectWithTolerance(expected, actual);
        } else if (expected.isExact()) {
            add(
                    "assertEquals",
                    actualIsPrimitive || conventions.junit() == JunitVersion.JUPITER
                            ? sourceOf(expected)
                            : expressions.boxed(withoutCollectionTypes(expected)),
                    actual);
        } else if (fitsAssertArrayEquals(expected)) {
            add("assertArrayEquals", sourceOf(expected), actual);
        } else if (expected.kind() != Kind.ANY) { // ANY is not asserted
            expectParts(expected, actual);
        }
    }

    private void expectWithTolerance(Term expected, String actual) {
        Term tolerance = LiteralTerms.of(ResultMatcher.tolerance(expected, conventions.tolerance()));
        int scale = ReferenceConstants.numberOf(tolerance).orElseThrow().scale() + GUARD_DIGITS;
        Term rounded = ReferenceConstants.numberOf(expected)
                .map(exact -> expected.withText(
                        exact.setScale(scale, RoundingMode.HALF_UP).toString()))
                .orElse(expected);
        add("assertEquals", sourceOf(rounded), actual, sourceOf(tolerance));
    }

    private boolean fitsAssertArrayEquals(Term expected) {
        return conventions.junit() != JunitVersion.THREE
                && expected.kind() == Kind.ARRAY
                && expected.parts().stream().allMatch(part -> part.isExact() || fitsAssertArrayEquals(part));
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
                        actual + ".containsAll("
                                + sourceOf(Term.of(Kind.LIST, "").with(exact)) + ")");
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
                                actual + ".get(" + sourceOf(part.parts().get(0)) + ")",
                                false);
                    }
                }
            }
        }
    }

    private String sourceOf(Term expected) {
        return expressions.of(withoutCollectionTypes(expected));
    }

    /** The class of an expected collection does not matter to equals. */
    private static Term withoutCollectionTypes(Term expected) {
        return expected.map(node -> node.isContainer() && node.kind() != Kind.ARRAY
                ? Term.of(node.kind(), "").with(node.parts())
                : node);
    }

    private void add(String assertion, String... arguments) {
        lines.accept(imports.assertion(assertion, arguments));
    }
}
