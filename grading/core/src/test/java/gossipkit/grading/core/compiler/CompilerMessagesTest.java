package gossipkit.grading.core.compiler;

import static gossipkit.grading.core.submission.HandIn.PACKAGE;
import static gossipkit.grading.core.submission.HandIn.gate;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.HandIn;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.lang.reflect.Proxy;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import javax.tools.JavaCompiler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compile errors begin with their cause, where that can be known. */
class CompilerMessagesTest {

    private static SubjectSources sources(String text) {
        return new SubjectSources("kim", HandIn.LAB, new TreeMap<>(Map.of("Gate.java", text)));
    }

    private static String errors(SubjectSources sources) {
        Ungradable why = catchThrowableOfType(Ungradable.class, () -> new SubjectCompiler().compile(sources));
        assertThat(why.verdict()).isEqualTo(Verdict.NOT_COMPILED);
        return why.reason();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    a pattern in a switch | 21 | class Gate { int f(Object o) { return switch (o) { case Long n -> 1; default -> 0; }; } }
                    a pattern in a switch | 21 | class Gate { void f(Object o) { switch (o) { case Long n when n > 1 -> {} default -> {} } } }
                    case null | 21 | class Gate { void f(String s) { switch (s) { case null -> {} default -> {} } } }
                    a record pattern | 21 | class Gate { record P(int x) {} boolean f(Object o) { return o instanceof P(int x); } }
                    _ as a name | 22 | class Gate { void f() { try { f(); } catch (Error _) {} } }
                    import module | 25 | import module java.sql; class Gate {}
                    code before super(...) or this(...) | 25 | class Gate { Gate(int n) { n++; super(); } }
                    getLast | 21 | class Gate { Object f(List<Long> l) { return l.getLast(); } }
                    removeFirst | 21 | class Gate { Object f() { return new LinkedHashSet<Long>().removeFirst(); } }
                    getFirst | 21 | class Gate { java.util.function.Function<List<Long>, Long> f = List::getFirst; }
                    pollFirstEntry | 21 | class Gate { void f(LinkedHashMap<Long, Long> m) { m.pollFirstEntry(); } }
                    SequencedMap | 21 | class Gate { SequencedMap<Long, Long> m; }
                    Collections.shuffle with a RandomGenerator | 21 | class Gate { void f(java.util.random.RandomGenerator r) { Collections.shuffle(null, r); } }
                    a pattern that always matches | 21 | class Gate { boolean b = "a" instanceof String s; }
                    a qualified enum constant as a label | 21 | class Gate { enum E { A } void f(E e) { switch (e) { case E.A -> {} } } }
                    until with one argument | 23 | class Gate { Object f(java.time.Instant i) { return i.until(i); } }
                    clamp | 21 | class Gate { long n = Math.clamp(1L, 2L, 3L); }
                    ceilDiv | 18 | class Gate { int n = Math.ceilDiv(7, 2); }
                    isPositive | 18 | class Gate { boolean b = java.time.Duration.ZERO.isPositive(); }
                    """)
    @Tag("ci")
    void newerJavaIsNamed(String what, int release, String code) {
        assertThat(errorsInJava17(code + " class Other { int n = typo; }"))
                .startsWith("Gate.java:3: " + what + " needs Java " + release + ", but the kit compiles Java 17\n")
                .doesNotContain("--enable-preview", "-source 2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            21 | class Gate { void f(String s) { switch (s) { case null -> {} default -> {} } } }
            21 | class Gate { int n = Math.ceilDiv(7, 2); }
            25 | class Gate { void f() { try { f(); } catch (Error _) {} } }
            25 | class Gate { Object f(java.time.Instant i) { return i.until(i); } }
            """)
    @Tag("ci")
    void codeWithoutOtherErrorsIsToldTheOldestReleaseOfCoursesThatCompilesIt(int release, String code) {
        assertThat(errorsInJava17(code))
                .startsWith("the submission needs a newer Java: it compiles for Java " + release
                        + ", but the kit compiles Java 17\n");
    }

    private static String errorsInJava17(String code) {
        return errors(Swim.inJava(JavaRelease.JAVA_17, sources(PACKAGE + "import java.util.*;\n" + code)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Object f(Gate g) { return g.getFirst(); }",
                "Object f(java.util.HashMap<Long, Long> m) { return m.firstEntry(); }",
                "int n = clamp(1, 2, 3);",
                "java.utill.List<Long> l;",
                "Missing.Inner i;",
                "} void f() {",
                "int n = 1"
            })
    void anOrdinaryMistakeGetsNoCause(String members) {
        assertThat(errors(sources(gate(members)))).doesNotContain("needs Java", "compiles for", "is not available");
    }

    @ParameterizedTest
    @CsvSource({
        "lombok.Getter, lombok",
        "com.google.common.collect.*, com.google.common.collect",
        "static org.junit.Assert.*, org.junit"
    })
    void aLibraryThatIsNotThereIsToldWithItsRemedy(String imported, String library) {
        assertThat(errors(sources(PACKAGE + "import " + imported + ";\nclass Gate { Getter used; }")))
                .startsWith("Gate.java:2: " + library + " is not available, only the JDK and the types of the lab are:"
                        + " delete this import");
    }

    @Test
    void aHelperThatWasNotHandedInIsToldSo() {
        assertThat(errors(sources(PACKAGE + "import gossipkit.exercise.seal.util.Slot;\nclass Gate { Slot used; }")))
                .startsWith("Gate.java:2: no file of the package gossipkit.exercise.seal.util was found");
    }

    @ParameterizedTest
    @CsvSource({"Shift_JIS, String s = \"ソート\";", "Big5, String s = \"成功\";", "GBK, char c = '节';"})
    void anOldEncodingIsNamedIfItCanBeTheCause(String encoding, String members, @TempDir Path folder) throws Exception {
        SubjectSources sources = new HandIn(folder)
                .with("Gate.java", gate(members).getBytes(Charset.forName(encoding)))
                .read();

        assertThat(sources.selection().orElseThrow().explain(errors(sources))).startsWith("Gate.java is not UTF-8");
    }

    @Test
    void anOldEncodingIsNotBlamedForOtherErrors(@TempDir Path folder) throws Exception {
        SubjectSources sources = new HandIn(folder)
                .with("Gate.java", gate("/* Größe */ int n = 1").getBytes(Charset.forName("windows-1252")))
                .read();

        assertThat(sources.selection().orElseThrow().explain(errors(sources))).doesNotContain("UTF-8");
    }

    @Test
    void theStandInOfEachLabCanBeLoaded() throws Ungradable {
        Subjects subjects = new Subjects();
        for (Lab lab : Labs.all()) {
            try (LoadedSubject loaded = subjects.load(subjects.compile(LabClassStub.subject(lab)))) {
                assertThat(loaded.lab()).isEqualTo(lab);
            }
        }
    }

    @Test
    void aCompilerThatFailsOnEverythingIsTheGradersFault() {
        JavaCompiler broken = (JavaCompiler) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {JavaCompiler.class}, (proxy, method, arguments) -> {
                    throw new IllegalStateException("no modules file");
                });

        Ungradable why =
                catchThrowableOfType(Ungradable.class, () -> new SubjectCompiler(broken).compile(sources(gate(""))));

        assertThat(why.verdict()).isEqualTo(Verdict.GRADER_ERROR);
        assertThat(why.reason()).contains("fails on a correct solution too", "no modules file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sun.security.x509.AVA", "absent.*", "absent.n", "static absent.A.n", "static absent.A.*"})
    void anUnusedImportGetsOnlyARemark(String imported) throws Ungradable {
        SubjectSources sources = sources(PACKAGE + "import " + imported + ";\nclass Gate { int n; int m = n; }");

        assertThat(new SubjectCompiler().compile(sources).remarks())
                .singleElement()
                .asString()
                .startsWith("Gate.java:2: the import of " + imported.replace("static ", "") + " was ignored");
    }

    @Test
    void anUnusedImportIsNotBlamedForAnotherError() {
        assertThat(errors(sources(PACKAGE + "import absent\n.A;\nclass Gate { int n = typo; }")))
                .startsWith("Gate.java:4: cannot find symbol")
                .doesNotContain("absent");
    }

    @ParameterizedTest
    @ValueSource(strings = {"java.util.scanner", "java.util.Scaner", "java.util"})
    void aMisspeltImportIsShown(String imported) {
        assertThat(errors(sources(PACKAGE + "import " + imported + ";\nclass Gate { Scanner in; }")))
                .contains("Gate.java:2: ", "Gate.java:3: ");
    }

    @Test
    void anImportWithoutItsSemicolonIsAnError() {
        assertThat(errors(sources(PACKAGE + "import absent.A\nimport absent.B; class Gate {}")))
                .contains("';' expected");
    }
}
