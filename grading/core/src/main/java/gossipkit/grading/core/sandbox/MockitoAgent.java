package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.JarBytes;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipFile;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/**
 * Lets Mockito mock final and static code in the sandbox. Mockito would attach an agent at run time, and write a
 * temporary jar for the boot class path. A sandbox allows neither, so the JVM starts with both.
 */
public final class MockitoAgent {
    private static final String BOOT = "mockito/boot.jar";
    private static final String AGENT = "mockito/agent.jar";
    private static final String INSTALLER = "net/bytebuddy/agent/ByteBuddyAgent";
    private static final String PACKAGE = "org/mockito/internal/creation/bytebuddy/";
    private static final String MOCK_MAKER = PACKAGE + "InlineDelegateByteBuddyMockMaker.class";
    private static final String INSTRUMENTATION = "Ljava/lang/instrument/Instrumentation;";

    private MockitoAgent() {}

    /** Changes the copy of Mockito in a folder of jars, if there is one. */
    static void prepare(Path jars) throws IOException {
        Optional<Path> mockito = jarWith(MOCK_MAKER, jars);
        Optional<Path> agent = mockito.isEmpty() ? Optional.empty() : jarWith(INSTALLER + ".class", jars);
        if (agent.isEmpty()) {
            return;
        }
        SortedMap<String, byte[]> boot = new TreeMap<>();
        CodeSources.contents(mockito.get(), name -> name.endsWith("MockMethodDispatcher.raw"))
                .values()
                .forEach(bytes -> boot.put(ClassFiles.parse(bytes).name + ".class", bytes));
        CodeSources.write(Map.of(BOOT, JarBytes.of(boot), AGENT, Files.readAllBytes(agent.get())), jars);
        try (FileSystem jar = FileSystems.newFileSystem(mockito.get())) {
            Path file = jar.getPath(MOCK_MAKER);
            Files.write(file, ClassFiles.edited(Files.readAllBytes(file), MockitoAgent::useRunningAgent));
        }
    }

    public static List<String> options(Path jars) {
        return Files.exists(jars.resolve(AGENT))
                ? List.of("-javaagent:" + jars.resolve(AGENT), "-Xbootclasspath/a:" + jars.resolve(BOOT))
                : List.of();
    }

    private static Optional<Path> jarWith(String entry, Path jars) throws IOException {
        for (Path jar : TestHostJars.in(jars)) {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                if (zip.getEntry(entry) != null) {
                    return Optional.of(jar);
                }
            }
        }
        return Optional.empty();
    }

    /** Replaces the static initialiser of Mockito's mock maker with one that takes the agent that already runs. */
    private static void useRunningAgent(ClassNode type) {
        type.methods.removeIf(method -> method.name.equals("<clinit>"));
        MethodVisitor code = type.visitMethod(Opcodes.ACC_STATIC, "<clinit>", "()V", null, null);
        code.visitMethodInsn(Opcodes.INVOKESTATIC, INSTALLER, "getInstrumentation", "()" + INSTRUMENTATION, false);
        code.visitFieldInsn(Opcodes.PUTSTATIC, type.name, "INSTRUMENTATION", INSTRUMENTATION);
        code.visitInsn(Opcodes.RETURN);
    }
}
