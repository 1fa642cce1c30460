package gossipkit.grading.instructor.publish;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.JarBytes;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.imported.ProjectFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

class PrivateTypesTest {

    private final PrivateTypes types =
            new PrivateTypes(new ProjectFolder(Checkout.path("grading/src/test/resources/handout/ferry")));

    @ParameterizedTest
    @ValueSource(strings = {"Fare", "Fare$1", "ClassifiedTest", "Fares"})
    void aPrivateClassIsFoundInAJarInAZip(String name) throws IOException {
        byte[] zip = zipOf("lib/old.jar", jarWith("ferry/" + name));

        assertThatThrownBy(() -> types.requireNoneIn(Map.of("upload.zip", zip)))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("upload.zip would give learners a copy of ferry." + name.replace("$1", ""));
    }

    @Test
    void aBackupOfTheReferenceIsFound() {
        byte[] source = "package ferry; class Fare {}".getBytes(StandardCharsets.UTF_8);

        assertThatThrownBy(() -> types.requireNoneIn(Map.of("src/Fare.java.orig", source)))
                .hasMessageContaining("Fare.java.orig");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ferry/Prices", "railway/Fare"})
    void givenClassesAndNamesakesMayBeHandedOut(String name) throws IOException {
        byte[] jar = jarWith(name);

        assertThatNoException().isThrownBy(() -> types.requireNoneIn(Map.of("course.jar", jar)));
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
