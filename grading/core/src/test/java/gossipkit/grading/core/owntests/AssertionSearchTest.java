package gossipkit.grading.core.owntests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

class AssertionSearchTest {
    private static final String GIVEN = "class Given { static void holds(boolean b) { assert b; } }";
    private static final String TESTS = """
            import java.lang.annotation.Retention;
            import java.lang.annotation.RetentionPolicy;
            import org.junit.jupiter.api.AfterEach;
            import org.junit.jupiter.api.Assertions;
            import org.junit.jupiter.api.DynamicTest;
            @Retention(RetentionPolicy.RUNTIME) @interface OldTest { Class<?> expected(); }
            class Sample {
                static boolean checkout() { return true; }
                void example() { assert checkout(); Runnable later = () -> Assertions.fail(); }
                %s
            }""";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | void test() { checkout(); }
            false | Object test() { return DynamicTest.dynamicTest("a", () -> checkout()); }
            false | @net.jqwik.api.Property void test() { checkout(); }
            true  | @net.jqwik.api.Property boolean test() { return checkout(); }
            true  | @OldTest(expected = Error.class) void test() { checkout(); }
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
        Path source = Files.writeString(folder.resolve("Sample.java"), TESTS.formatted(members) + GIVEN);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
                .isZero();
        ClassNode type = new ClassNode();
        new ClassReader(Files.readAllBytes(folder.resolve("Sample.class"))).accept(type, 0);
        List<MethodNode> example = type.methods.stream()
                .filter(method -> method.name.equals("example"))
                .toList();

        assertThat(new AssertionSearch(type.methods, Map.of("Given.java", GIVEN)).findsOneOutside(example))
                .isEqualTo(found);
    }
}
