package gossipkit.grading.core.owntests;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.ClassFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

class AssertionSearchTest {
    private static final String LAB = """
            class Given {
                static void holds(boolean b) { assert b; }
                static void near(int a) { if (a > 1) throw new IllegalStateException(); }
                static final java.util.function.IntConsumer SMALL = a -> near(a);
                static void indirect() { holds(true); }
                static String load() throws Exception { return "assert and throw"; /* throw */ }
                static void read() throws Exception { try (var in = new java.io.StringReader("")) { in.read(); } }
            }
            class Strict implements Runnable { public void run() { throw new IllegalStateException(); } }
            class Full extends java.io.OutputStream { public void write(int b) { throw new IllegalStateException(); } }
            interface Rule { Rule USUAL = new Usual(); void apply(); }
            class Usual implements Rule { public void apply() { assert false; } }
            class Tested { void verify(Runnable other) { throw new IllegalStateException(); } }
            """;
    private static final String JUNIT_4 =
            "package org.junit; import java.lang.annotation.*; @Retention(RetentionPolicy.RUNTIME) public @interface Test { Class<?> expected(); }";
    private static final String TESTS = """
            import org.junit.jupiter.api.AfterEach;
            import org.junit.jupiter.api.Assertions;
            import org.junit.jupiter.api.DynamicTest;
            class Sample implements org.assertj.core.api.WithAssertions {
                static boolean checkout() { return true; }
                void example() { assert checkout(); Runnable later = () -> Assertions.fail(); }
                %s
            }""";

    private static final JavaCompiler JAVAC = ToolProvider.getSystemJavaCompiler();

    /** Shared, since opening the class path takes longer than compiling a case. */
    @AutoClose
    private static final StandardJavaFileManager FILES = JAVAC.getStandardFileManager(null, null, null);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | void test() { checkout(); }
            false | Object test() { return DynamicTest.dynamicTest("a", () -> checkout()); }
            false | @net.jqwik.api.Property void test() { checkout(); }
            false | void test() throws Exception { Given.load(); Given.read(); }
            false | void test() { new Tested().verify(null); }
            false | void test() { assertNothing(); } void assertNothing() {}
            false | void test() {} private void unused() { assert checkout(); }
            false | @org.junit.jupiter.api.DisplayName("expected") void test() {}
            false | void test() { Runnable later = new Tested()::hashCode; }
            false | void test() { try { checkout(); } finally { checkout(); } synchronized (this) { checkout(); } }
            false | int test(Thread.State s) { return switch (s) { case NEW, RUNNABLE, BLOCKED, WAITING, TIMED_WAITING, TERMINATED -> 1; }; }
            true  | void test() { try { checkout(); } finally { checkout(); } Error e = new Error(), f = e; throw f; }
            true  | void test() { try { checkout(); } catch (Error e) { if (e.getCause() == null) throw e; } }
            true  | void test() { java.util.Objects.requireNonNull(new Tested()); }
            true  | void test() { assertThat(checkout()).isTrue(); }
            true  | void test() { Given.near(1); }
            true  | void test() { Given.indirect(); }
            true  | void test() { Given.SMALL.accept(1); }
            true  | void test() { new Tested().equals(new Full()); }
            true  | void test() { Rule.USUAL.apply(); }
            true  | void test() { new Tested().verify(new Strict()); }
            true  | @net.jqwik.api.Property boolean test() { return checkout(); }
            true  | @org.junit.Test(expected = Error.class) void test() { checkout(); }
            true  | void test() { assert checkout(); }
            true  | void test() { if (checkout()) throw new Error(); }
            true  | void test() { Assertions.assertDoesNotThrow(Sample::checkout); }
            true  | void test() { org.assertj.core.api.BDDAssertions.then(checkout()).isTrue(); }
            true  | void test() { java.util.List.of(checkout()).forEach(Assertions::assertTrue); }
            true  | Object test() { return DynamicTest.dynamicTest("a", () -> { assert checkout(); }); }
            true  | void test() { example(); }
            true  | void test() { Given.holds(checkout()); }
            true  | void test() {} @AfterEach void after() { assert checkout(); }
            """)
    void eachWayToAssertCounts(boolean found, String members, @TempDir Path folder) throws IOException {
        Path source = Files.writeString(folder.resolve("Sample.java"), TESTS.formatted(members) + LAB);
        Path junit4 = Files.writeString(folder.resolve("Test.java"), JUNIT_4);
        assertThat(JAVAC.getTask(
                                null,
                                FILES,
                                null,
                                List.of("-proc:none"),
                                null,
                                FILES.getJavaFileObjects(source, junit4))
                        .call())
                .isTrue();
        ClassNode type = ClassFiles.parse(Files.readAllBytes(folder.resolve("Sample.class")));
        Map<String, byte[]> lab = new HashMap<>();
        for (String name : List.of("Given", "Strict", "Full", "Rule", "Usual", "Tested")) {
            lab.put(name, Files.readAllBytes(folder.resolve(name + ".class")));
        }
        List<MethodNode> example = type.methods.stream()
                .filter(method -> method.name.equals("example"))
                .toList();

        assertThat(new AssertionSearch(List.of(type), lab, List.of("Given", "Strict", "Full", "Rule", "Usual"))
                        .findsOneOutside(example))
                .isEqualTo(found);
    }
}
