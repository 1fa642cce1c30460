package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.JarBytes;
import gossipkit.grading.core.lab.Lab;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.objectweb.asm.Opcodes;

/**
 * A lab's Mockito, set up for learners' tests. It makes mocks by subclassing and runs without its Java agent, because
 * the agent would let a test change classes of the JDK or the kit for later runs.
 */
public final class GuardedMockito {

    private static final String MOCK_MAKER = "org.mockito.internal.creation.bytebuddy.ByteBuddyMockMaker";
    private static final Map<String, String> PLUGINS = Map.of(
            "MockMaker", MOCK_MAKER, "MemberAccessor", "org.mockito.internal.util.reflection.ReflectionMemberAccessor");

    private GuardedMockito() {}

    /** Each lab has its own Mockito jar, since labs may use different versions. */
    static Path jarOf(Lab lab, Path folder) {
        return folder.resolve("mockito-jars/" + lab + ".jar");
    }

    /** Writes the patched jar to {@link #jarOf}, if the lab has Mockito 2 or newer. */
    static void write(Lab lab, Path folder) throws IOException {
        SortedMap<String, byte[]> entries = new TreeMap<>();
        for (Path jar : lab.project().librariesOfOwnTests()) {
            CodeSources.contents(jar, path -> path.matches("org/(mockito|objenesis)/.*"))
                    .forEach(entries::putIfAbsent);
        }
        if (entries.containsKey(MOCK_MAKER.replace('.', '/') + ".class")) {
            LibraryPatches.applyToMockito(entries);
            PLUGINS.forEach((kind, plugin) -> entries.put(
                    "mockito-extensions/org.mockito.plugins." + kind, plugin.getBytes(StandardCharsets.UTF_8)));
            Path jar = jarOf(lab, folder);
            Files.createDirectories(jar.getParent());
            Files.write(jar, JarBytes.of(entries));
        }
    }

    /** Removes {@code final} from a class and its methods, so that a subclass can mock them. */
    public static byte[] extensible(byte[] classFile) {
        return ClassFiles.edited(classFile, type -> {
            type.access &= ~Opcodes.ACC_FINAL;
            type.innerClasses.forEach(inner -> inner.access &= ~Opcodes.ACC_FINAL);
            // Keep a record's hashCode() final: the kit uses that to find records that need a repeatable set order.
            type.methods.stream()
                    .filter(method -> type.recordComponents == null || !method.name.equals("hashCode"))
                    .forEach(method -> method.access &= ~Opcodes.ACC_FINAL);
        });
    }
}
