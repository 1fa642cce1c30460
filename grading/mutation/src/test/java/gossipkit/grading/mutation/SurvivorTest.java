package gossipkit.grading.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.WireText;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.mutation.report.InstructorPage;
import gossipkit.grading.mutation.report.InstructorReport;
import gossipkit.grading.mutation.report.SchemaJson;
import gossipkit.grading.report.Schemas;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntBinaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SurvivorTest {

    private static final String PACKAGE = "gossipkit.solution.versions";
    private static final String SPECIMEN = """
            public class Extra implements java.util.function.IntBinaryOperator {
                public int applyAsInt(int n, int m) {
                    StringBuilder out = new StringBuilder();
                    boolean odd = n % 2 != 0;
                    if (n <= 0 || m > 1) { out.append('a'); }
                    if (!(n < m && odd) || !(m == 2 || n == 1)) { out.append('b'); }
                    out.append(!odd).append(n - m * 3 + 1);
                    out.append(n > 1
                            && odd && m != 0
                            || (long) m >= 2L);
                    if ((odd ? n > 0 : m > 0) || n == m) { out.append('c'); }
                    out.append(n | m | 4);
                    out.append("d" + (n + m));
                    repeat: do {
                        out.append('e');
                        switch (out.length()) { case 60: break repeat; default: }
                    } while (n > 2);
                    return out.toString().hashCode();
                }
            }
            """;

    private final Subjects subjects = new Subjects();

    @Test
    @Tag("ci")
    void eachChangedLineBehavesAsPitsMutantDoes() throws Exception {
        SubjectSources original = withClasses(Map.of("Extra", SPECIMEN));
        PitResults all = PitResults.of(new PitRun(subjects, original).mutations(), SmallReport.exclusions());
        PitMutants mutants = new PitMutants(subjects.compileWithoutGate(original));
        PitTarget target = new PitTarget(true, original, Path.of("kit"));
        Map<String, String> edited = new TreeMap<>();
        Map<String, List<Integer>> expected = new TreeMap<>();
        for (int number = 0; number < all.mutations().size(); number++) {
            PitMutation mutation = all.mutations().get(number);
            Optional<String> line = new Survivor(target, mutation, all, Optional.empty()).changedLine();
            if (mutation.file().equals("Extra.java") && line.isPresent()) {
                String name = "Extra" + number;
                edited.put(name, SPECIMEN.replace(mutation.source(), line.get()).replace("Extra", name));
                expected.put(name, answers(mutants.mutant(number), "Extra"));
            }
        }

        assertThat(edited.values()).hasSizeGreaterThan(25).anyMatch(text -> text.contains("if (false || m > 1)"));
        CompiledSubject compiled = subjects.compileWithoutGate(withClasses(edited));
        for (String name : edited.keySet()) {
            assertThat(answers(compiled, name)).as(edited.get(name)).isEqualTo(expected.get(name));
        }
    }

    @Test
    void aSurvivorShowsItsLineAndItsChecksAndTheAdviceComesOnce() {
        PitMutation certain = new PitMutation(
                "Pinger.java",
                3,
                "return 1;",
                "Pinger.one",
                "PrimitiveReturnsMutator",
                0,
                "replaced int return with 0 for Pinger::one",
                "SURVIVED",
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(SmallReport.SILENCE),
                MutantFailures.NONE);
        PitResults results = new PitResults(List.of(certain, SmallReport.mutation("MathMutator", "SURVIVED")));
        InstructorReport report =
                SmallReport.report().with(new PitFindings(SmallReport.ofReference(results), List.of()));

        assertThat(InstructorPage.of(report, "index.html"))
                .containsSubsequence("- return 1;", "+ return 0;", SmallReport.SILENCE, "replaced 1 with 0")
                .containsOnlyOnce("If no check can kill it")
                .doesNotContain("replaced int return");
        Schemas.assertValid("mutation-report", SchemaJson.of(report));
        assertThat(SchemaJson.of(report)).contains("return 0;").containsPattern("coveredBy\\W+" + SmallReport.SILENCE);
    }

    @Test
    void aCachedResultWithoutReachingChecksIsRead() throws Exception {
        PitMutation mutation = SmallReport.mutation("MathMutator", "SURVIVED");
        String old = WireText.of(mutation).replace(",\"coveredBy\":[]", "");

        assertThat(old).doesNotContain("coveredBy");
        assertThat(WireText.read(old, PitMutation.class)).isEqualTo(mutation);
    }

    private SubjectSources withClasses(Map<String, String> classes) throws Exception {
        SubjectSources reference = subjects.find("solution:versions");
        SortedMap<String, String> files = new TreeMap<>(reference.files());
        classes.forEach((name, text) -> files.put(name + ".java", "package " + PACKAGE + "; " + text));
        return new SubjectSources("it", reference.lab(), files);
    }

    private static List<Integer> answers(CompiledSubject compiled, String name) throws Exception {
        Class<?> type = new Loader().define(compiled.classes().get(PACKAGE + "." + name));
        IntBinaryOperator code = (IntBinaryOperator) type.getConstructor().newInstance();
        List<Integer> answers = new ArrayList<>();
        for (int n = -1; n <= 3; n++) {
            for (int m = -1; m <= 3; m++) {
                answers.add(code.applyAsInt(n, m));
            }
        }
        return answers;
    }

    private static final class Loader extends ClassLoader {
        Class<?> define(byte[] bytes) {
            return defineClass(null, bytes, 0, bytes.length);
        }
    }
}
