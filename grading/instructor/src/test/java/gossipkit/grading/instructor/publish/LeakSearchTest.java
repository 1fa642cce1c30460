package gossipkit.grading.instructor.publish;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.JarBytes;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.imported.ProjectFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

class LeakSearchTest {

    private static final String SUM =
            "int sum = 0;\n// Add up.\nfor (int i = 0; i < zones.length; i++) {\nsum += zones[i] * rate;\n}\nreturn sum;\n";
    private static final String SORT = """
            if (a == null || a.length < 2) { return; }
            int gap = 1;
            while (gap < a.length / 3) { gap = 3 * gap + 1; }
            for (; gap > 0; gap /= 3) {
                for (int i = gap; i < a.length; i++) {
                    int held = a[i], j = i;
                    while (j >= gap && a[j - gap] > held) { a[j] = a[j - gap]; j -= gap; }
                    a[j] = held;
                }
            }
            """;
    private static final String TRIVIAL = "boolean isFree() { return rate == 0; }"
            + "void set(int r) { if (r < 0) { throw new IllegalArgumentException(\"negative rate\"); } rate = r; }";
    private static final String FAR = "@Test void far() { assertEquals(4700, Fare.of(91)); }";
    private static final String DATA = "91 zones cost 4700 cents on Sundays";

    private final Map<String, byte[]> built = new TreeMap<>();

    @TempDir
    private Path lab;

    @BeforeEach
    void writeLab() throws IOException {
        write(
                "project/Fare.java",
                "package tram; class Fare { int rate; static int of(int n) { return 150 + 50 * n; }"
                        + "int total(int[] zones) {" + SUM + "} void sort(int[] a) {" + SORT + "}" + TRIVIAL + "}");
        write("project/exam/Exam.java", "package tram; class Exam {" + FAR + "@Test void all() { Table.check(); } }");
        write("project/exam/far.txt", DATA);
        write("project/given/Prices.java", "package tram; class Prices {}");
        write("project/tests/Near.java", "package tram; class Near {}");
    }

    static Stream<Arguments> leaks() {
        String total = ": a copy of the reference's Fare.total";
        return Stream.of(
                Arguments.of("given/A.java", "class A { int f(int z) {\nreturn 150 + 50 * z; } }", ":2: a copy"),
                Arguments.of("given/A.java", "class A { int f() {" + SUM.replace("rate", "r") + "} }", ":1" + total),
                Arguments.of(
                        "given/A.java",
                        "class A { void f() {" + SORT.replace("< 2", "== 1") + "} }",
                        ":1: code that is nearly"),
                Arguments.of("given/A.java", SUM.replaceAll("(?m)^", "// "), ":1" + total),
                Arguments.of("given/README.md", "Don't edit src/*.\n```\n" + SUM + "```", ":3" + total),
                Arguments.of("given/a.html", "<pre>" + SUM.replace("<", "&lt;"), ":1" + total),
                Arguments.of("given/a.md", FAR, ":1: a copy of the hidden test Exam.far"),
                Arguments.of("given/a.txt", DATA + "\r\n", ":1: a copy of the private file exam/far.txt"),
                Arguments.of("tests/a.txt", "\n# BEGIN SOLUTION\n42\n# END SOLUTION", ":2: a part that is marked"),
                Arguments.of("given/hw3-key.md", "42", ": its name"),
                Arguments.of("given/Fare.java.orig", "package tram; class Fare {}", ": a copy of tram.Fare"),
                Arguments.of(
                        "given/A.java",
                        "class FareOracle { int of(int n) { return 50 * (n + 3); } }",
                        ":1: FareOracle"),
                Arguments.of(
                        "tests/A.java",
                        "class A { int a; }\nclass Hidden { @Test void b() {} }",
                        ":2: the tests Hidden"),
                Arguments.of(
                        "tests/A.java",
                        "class A { int a; }\nclass Table { void check() {} }",
                        ":2: Table, which only"));
    }

    @ParameterizedTest
    @MethodSource("leaks")
    void aLeakIsNamedUntilTheTeacherPublishesItsFile(String path, String text, String finding) throws IOException {
        built.put(path, write("project/" + path, text));

        assertThatThrownBy(() -> search(""))
                .isInstanceOf(UsageError.class)
                .hasMessageContainingAll(Path.of(path) + finding, "--update --hidden " + path);
        assertThatNoException().isThrownBy(() -> search("published: [" + path + "]"));
    }

    static Stream<Arguments> harmless() {
        return Stream.of(
                Arguments.of("project/given/A.java", "class A {" + TRIVIAL + "int of(int n) { return 20 + 70 * n; } }"),
                Arguments.of("project/given/README.md", "A ride costs 150 + 50 * n; round down."),
                Arguments.of("project/given/a.md", "<!-- BEGIN SOLUTION -->\nYour answer\n<!-- END SOLUTION -->"),
                Arguments.of("project/given/public-key.txt", "42"),
                Arguments.of("project/tests/A.java", "class A {" + FAR.replace("91", "1") + "}"),
                Arguments.of("project/tests/Repeated.java", "class Repeated {" + FAR + "}"),
                Arguments.of("starter/Fare.java", "class Fare { int a = ; void sort(int[] a) {" + SORT + "}"),
                Arguments.of(
                        "starter/Fare.java",
                        "class Fare { int f() {\n// BEGIN SOLUTION\nreturn 0;\n// END SOLUTION\n} }"));
    }

    @ParameterizedTest
    @MethodSource("harmless")
    void boilerplateScaffoldingAndOtherValuesAreNoLeaks(String path, String text) throws IOException {
        built.put(path, write(path, text));

        assertThatNoException().isThrownBy(() -> search(""));
    }

    @Test
    void onlyANamedStarterMakesItsTextPublic() throws IOException {
        built.put("A.java", write("starter/A.java", "class A { int f() {" + SUM + "} }"));
        built.put("given/a.md", write("project/given/a.md", SUM));

        assertThatThrownBy(() -> search("")).hasMessageContainingAll("A.java:1", "a.md:1");
        assertThatNoException().isThrownBy(() -> search("starterHash: " + ProjectFolder.NAMED_STARTER + "0"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Fare", "Fare$1", "Exam"})
    void aPrivateClassIsFoundInAJarInAZip(String name) throws IOException {
        built.put("upload.zip", zipOf("old.jar", jarWith("tram/" + name)));

        assertThatThrownBy(() -> search(""))
                .hasMessageContaining("upload.zip!/old.jar!/tram/" + name + ".class: a copy of tram.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tram/Prices", "railway/Fare"})
    void givenClassesAndNamesakesMayBeHandedOut(String name) throws IOException {
        built.put("course.jar", jarWith(name));

        assertThatNoException().isThrownBy(() -> search(""));
    }

    private void search(String setting) throws IOException {
        write(
                "lab.yaml",
                "exercise:\n imported:\n  files: {learner: [Fare.java], given: [given], tests: [tests],"
                        + " private: [exam]}\n  " + setting);
        new LeakSearch(new ProjectFolder(lab)).requireNoneIn(built);
    }

    private byte[] write(String path, String text) throws IOException {
        Files.createDirectories(lab.resolve(path).getParent());
        return Files.readAllBytes(Files.writeString(lab.resolve(path), text));
    }

    private static byte[] jarWith(String type) throws IOException {
        ClassWriter writer = new ClassWriter(0);
        writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, type, null, "java/lang/Object", null);
        return zipOf(type + ".class", writer.toByteArray());
    }

    private static byte[] zipOf(String path, byte[] content) throws IOException {
        return JarBytes.of(new TreeMap<>(Map.of(path, content)));
    }
}
