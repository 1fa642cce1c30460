package gossipkit.grading.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.pitest.classinfo.ClassName;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.gregor.GregorMutater;
import org.pitest.mutationtest.engine.gregor.config.Mutator;

class UnchangedMutantsTest {

    private static final String ALWAYS_TRUE = "RemoveConditionalMutator_EQUAL_IF";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            boolean          | false                   | BooleanFalseReturnValsMutator
            Boolean          | Boolean.TRUE            | BooleanTrueReturnValsMutator
            Boolean          | false                   | BooleanFalseReturnValsMutator
            double           | 0                       | PrimitiveReturnsMutator
            Long             | 0L                      | EmptyObjectReturnValsMutator
            String           | ""                      | EmptyObjectReturnValsMutator
            Optional<String> | Optional.empty()        | EmptyObjectReturnValsMutator
            List<String>     | Collections.emptyList() | EmptyObjectReturnValsMutator
            Object           | null                    | NullReturnValsMutator
            """)
    void aConstantThatReplacesItselfIsUnchangedBehindAnyCleanUp(String type, String value, String mutator)
            throws IOException {
        assertThat(unchangedIn("""
                %1$s locked() { synchronized (this) { return %2$s; } }
                %1$s counted() { try { return %2$s; } finally { calls++; } }
                %1$s closed(Scanner in) { try (in) { return %2$s; } }
                """.formatted(type, value)))
                .containsExactly("locked " + mutator, "counted " + mutator, "closed " + mutator);
    }

    @Test
    void aReturnThatMayYieldAnotherValueIsAChange() throws IOException {
        assertThat(unchangedIn("""
                int parameter(int n) { if (calls > 0) { n = 0; } synchronized (this) { return n; } }
                int increment() { int n = 0; try { n++; return n; } finally { calls++; } }
                int one() { synchronized (this) { return 1; } }
                double negativeZero() { synchronized (this) { return -0.0; } }
                boolean either() { synchronized (this) { return calls > 0; } }
                Object boxedZero() { synchronized (this) { return 0; } }
                String digit() { synchronized (this) { return String.valueOf(0); } }
                String nothing() { synchronized (this) { return null; } }
                List<String> refusesNull() { synchronized (this) { return List.of(); } }
                Object caught() {
                    Object last = null;
                    try { calls /= calls; } catch (ArithmeticException e) { last = e; }
                    return last;
                }
                """)).isEmpty();
    }

    @Test
    void onlyTheComparisonThatJavacAddsToASwitchOnStringsIsLeftOut() throws IOException {
        assertThat(unchangedIn("""
                void added(String s) { switch (s) { case "up" -> calls++; } }
                void first(String s) { if (s.equals("up")) { calls++; } }
                void written(String s) { switch (s.hashCode()) { case 7: if (s.equals("up")) { calls++; } } }
                """)).containsExactly("added " + ALWAYS_TRUE);
    }

    @Test
    void conditionsThatJavacAddsToPatternsAreLeftOutButGuardsAndNestedPatternsAreNot() throws IOException {
        assertThat(unchangedIn("""
                record Cell(int row) {}
                record Wrap(Object content) {}
                void component(Object o) { if (o instanceof Cell(int row) && row == 2) { calls++; } }
                void several(Object o) { switch (o) { case Cell _, Wrap _ when calls == 1 -> calls++; default -> {} } }
                void nested(Object o) { switch (o) { case Wrap(String _), Cell _ -> calls++; default -> {} } }
                void inBody(Object o) { switch (o) { case Number _ -> { if (o instanceof Long) calls++; } default -> {} } }
                void records(Object o) { switch (o) { case Cell(_), Wrap(_) -> calls++; default -> {} } }
                """))
                .containsExactly(
                        "component " + ALWAYS_TRUE,
                        "several " + ALWAYS_TRUE,
                        "several " + ALWAYS_TRUE,
                        "records " + ALWAYS_TRUE);
    }

    /** The method and the mutator of each unchanged mutant. */
    private List<String> unchangedIn(String members) throws IOException {
        Path source = Files.writeString(
                folder.resolve("Specimen.java"), "import java.util.*; class Specimen { int calls; " + members + "}");
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
                .isZero();
        byte[] compiled = Files.readAllBytes(folder.resolve("Specimen.class"));
        List<MutationDetails> all = new GregorMutater(
                        name -> Optional.of(compiled), method -> true, Mutator.byName(PitMutants.MUTATORS))
                .findMutations(ClassName.fromString("Specimen"));
        Set<MutationDetails> unchanged = UnchangedMutants.among(all, Map.of("Specimen", compiled));
        return all.stream()
                .filter(unchanged::contains)
                .map(one -> one.getMethod() + " " + one.getMutator().replaceFirst(".*\\.", ""))
                .toList();
    }
}
