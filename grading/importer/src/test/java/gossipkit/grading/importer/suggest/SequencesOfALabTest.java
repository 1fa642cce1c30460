package gossipkit.grading.importer.suggest;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.sequence.LiteralTerms;
import gossipkit.grading.remote.sequence.Sequence;
import gossipkit.grading.remote.sequence.Statement;
import gossipkit.grading.remote.sequence.Term;
import gossipkit.grading.remote.sequence.Term.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Varies calls on a small lab, and writes them as Java. The lab is only compiled: none of its code runs. */
class SequencesOfALabTest {
    private static final Term NEW = new Term(Kind.NEW, "shop.Till", "<init>()V", List.of());
    private static final Term TOTAL = call("total()D");
    private static Lab lab;
    private static ReferenceTypes types;
    private static ReferenceConstants constants;

    @BeforeAll
    static void compile(@TempDir Path folder) throws Ungradable {
        String till = """
                package shop;
                public class Till {
                    public void add(int cents) { if (cents > 4711) throw new IllegalStateException("too much"); }
                    public double total() { return 0; }
                }
                """;
        OutputFolder.writeFile(folder.resolve("project/Till.java"), till);
        OutputFolder.writeFile(
                folder.resolve("project/TillTest.java"),
                "package shop; class TillTest { @org.junit.jupiter.api.Test void test() { new Till().add(5); } }");
        OutputFolder.writeFile(folder.resolve("lab.yaml"), """
                id: till
                title: Till
                passMark: 50
                exercise:
                  class: Till
                  imported: {files: {learner: [Till.java], tests: [TillTest.java]}}
                  items:
                    till: {class: shop.TillTest, category: Core, points: 100}
                """);
        lab = ProjectBuild.lab(new ProjectFolder(folder).sources(), JavaRelease.DEFAULT);
        CompiledSubject reference =
                new Subjects().compile(new SubjectSources("it", lab, new TreeMap<>(Map.of("Till.java", till))));
        types = new ReferenceTypes(reference);
        constants = ReferenceConstants.of(reference.classes().values());
    }

    @Test
    void variedCallsReachBothSidesOfTheReferencesBoundary() {
        assertThat(varied(1).stream().flatMap(one -> one.calls().stream())).contains(add(4711), add(4712));
        assertThat(constants.strings()).doesNotContain("too much");
    }

    @Test
    void variedCallsUseOnlyObjectsThatExist() {
        assertThat(varied(2))
                .allSatisfy(sequence -> sequence.statements()
                        .forEach(one -> assertThat(one.variables())
                                .allMatch(used -> used.id() < one.id()
                                        && sequence.calls().get(used.id()).equals(NEW))));
    }

    @Test
    void theSeedDecidesTheVariations() {
        assertThat(varied(3)).isEqualTo(varied(3)).isNotEqualTo(varied(4));
    }

    @Test
    void repeatedCallsBecomeALoopAndADoubleGetsATolerance() {
        assertThat(body(
                        JunitVersion.JUPITER,
                        sequence(LiteralTerms.of(0.1 + 0.2), add(6), add(6), add(6), add(6), add(6), TOTAL)))
                .containsExactly(
                        "Till till = new Till();",
                        "for (int i = 0; i < 5; i++) {",
                        "    till.add(6);",
                        "}",
                        "",
                        "assertEquals(0.3, till.total(), 0.000001);");
    }

    @Test
    void anExceptionIsExpectedInAWayThatTheLabsJunitHas() {
        Sequence refused = sequence(Term.of(Kind.THROWN, "java.lang.IllegalStateException"), add(4712));

        assertThat(body(JunitVersion.JUPITER, refused))
                .endsWith("assertThrows(IllegalStateException.class, () -> till.add(4712));");
        assertThat(String.join("\n", body(JunitVersion.FOUR, refused)))
                .containsSubsequence("try {", "till.add(4712);", "fail(", "catch (IllegalStateException");
    }

    @Test
    void eachTaskGetsAFileInWhichADisabledTestIsAComment() {
        TaskCalls tasks = new TaskCalls();
        tasks.add("add-up", List.of(sequence(Term.ANY, add(5), TOTAL)));
        tasks.add("empty", List.of(sequence(Term.ANY, TOTAL)));
        List<FuzzedInput> tests = Stream.of(
                        sequence(LiteralTerms.of(0.0), TOTAL), sequence(LiteralTerms.of(7.0), add(7), TOTAL))
                .map(one -> new FuzzedInput(one, Set.of(), InputNovelty.Distance.EDGE, 1, new BitSet()))
                .toList();

        TestFiles files = new TestFiles(tests, lab, tasks, types, conventions(JunitVersion.JUPITER));
        files.disable(tests.get(0), "most disagree");

        assertThat(files.taskByPath().values()).containsExactly("add-up", "empty");
        assertThat(files.sources().get("shop/TillAddUpSuggestedTest.java"))
                .contains("till.add(7)")
                .doesNotContain("//");
        assertThat(files.sources().get("shop/TillEmptySuggestedTest.java"))
                .containsSubsequence("// Disabled: most disagree", "// @Test", "// }");
    }

    private static List<Sequence> varied(long seed) {
        Sequence recorded = sequence(Term.ANY, add(5), TOTAL);
        RecordedCalls examples = new RecordedCalls(List.of(recorded), types, conventions(JunitVersion.JUPITER));
        RandomChoices dice = new RandomChoices(seed);
        ValueVariation values = new ValueVariation(dice, new ArgumentDomains(examples, constants), constants, types);
        SequenceVariation variation = new SequenceVariation(dice, values, examples);
        return Stream.generate(() -> variation.vary(recorded, recorded))
                .limit(500)
                .toList();
    }

    private static List<String> body(JunitVersion junit, Sequence sequence) {
        return new TestBody(sequence, new TestImports("shop", junit, types), types, conventions(junit)).write();
    }

    private static TestConventions conventions(JunitVersion junit) {
        return new TestConventions(junit, Set.of(), 0, List.of(), List.of());
    }

    private static Sequence sequence(Term lastResult, Term... calls) {
        List<Statement> all = new ArrayList<>(List.of(new Statement(0, NEW, Term.of(Kind.OBJECT, NEW.type()))));
        for (Term call : calls) {
            all.add(new Statement(all.size(), call, all.size() == calls.length ? lastResult : Term.ANY));
        }
        return new Sequence(all);
    }

    private static Term add(int cents) {
        return call("add(I)V", LiteralTerms.of(cents));
    }

    private static Term call(String method, Term... arguments) {
        return new Term(
                Kind.CALL,
                NEW.type(),
                method,
                Stream.concat(Stream.of(Term.variable(0, NEW.type())), Stream.of(arguments))
                        .toList());
    }
}
