package gossipkit.grading.endtoend.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/**
 * The API that is recorded for a release omits what is marked as internal. The API that is compared with earlier
 * releases includes it.
 */
class SignatureTest {

    private static final String SAMPLE = "gossipkit/tests/Sample";

    private static Signature recorded;
    private static Signature compared;

    @BeforeAll
    static void compileAndWrite(@TempDir Path folder) throws IOException {
        Path source = Files.writeString(folder.resolve("Sample.java"), """
                package gossipkit.tests;
                import static org.apiguardian.api.API.Status.INTERNAL;
                import static org.apiguardian.api.API.Status.STABLE;
                import org.apiguardian.api.API;
                public class Sample {
                    public int plain;
                    @API(status = INTERNAL) public int internal;
                    public Sample() {}
                    @API(status = INTERNAL) public Sample(int internal) {}
                    @API(status = STABLE, since = "INTERNAL") public void run() {}
                    @API(since = "1", status = INTERNAL) public void run(int internal) {}
                    @API(status = INTERNAL) public static class Tool {
                        public static class Part { public static class Detail {} }
                    }
                    @API(status = STABLE) public static class Toolbox {}
                }
                """);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
                .isZero();
        Signature all = Signature.read(List.of(folder));
        recorded = writeAndRead(all.offered(), folder.resolve("recorded.jar"));
        compared = writeAndRead(all, folder.resolve("compared.jar"));
    }

    @Test
    void aRecordLacksInternalTypesAndTheirNestedTypes() {
        assertThat(recorded.classes().keySet()).containsExactly(SAMPLE, SAMPLE + "$Toolbox");
    }

    @Test
    void aRecordLacksInternalFieldsConstructorsAndMethods() {
        assertThat(membersOfSample(recorded)).containsExactly("plain", "<init>()V", "run()V");
    }

    @Test
    void aComparisonSeesInternalTypesAndMembers() {
        assertThat(compared.classes().keySet()).contains(SAMPLE + "$Tool", SAMPLE + "$Tool$Part$Detail");
        assertThat(membersOfSample(compared)).contains("internal", "<init>(I)V", "run(I)V");
    }

    private static Signature writeAndRead(Signature signature, Path jar) throws IOException {
        return Signature.read(List.of(signature.write(jar, UnaryOperator.identity())));
    }

    private static Stream<String> membersOfSample(Signature signature) {
        ClassNode type = new ClassNode();
        new ClassReader(signature.classes().get(SAMPLE)).accept(type, 0);
        return Stream.concat(
                type.fields.stream().map(field -> field.name),
                type.methods.stream().map(method -> method.name + method.desc));
    }
}
