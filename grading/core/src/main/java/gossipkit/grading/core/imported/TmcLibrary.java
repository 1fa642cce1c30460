package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.JarBytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Patches TestMyCode's test library for the grader. The original asks the system class loader for the learner's
 * classes, but each run has its own loader, so the copy asks the context class loader. The original also replaces the
 * standard streams only once, but the grader restores them after each run, so the copy does so each time.
 */
final class TmcLibrary {
    private static final String PACKAGE = "fi/helsinki/cs/tmc/edutestutils/";
    private static final String THREAD = "java/lang/Thread";

    private TmcLibrary() {}

    /** The patched jar if the file is TestMyCode's library, or else the file's bytes unchanged. */
    static byte[] adapted(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        if (!new String(bytes, StandardCharsets.ISO_8859_1).contains(PACKAGE)) {
            return bytes;
        }
        SortedMap<String, byte[]> entries = CodeSources.contents(file, path -> true);
        entries.replaceAll((path, content) -> path.startsWith(PACKAGE) && path.endsWith(".class")
                ? ClassFiles.edited(content, type -> type.methods.forEach(TmcLibrary::adapt))
                : content);
        return JarBytes.of(entries);
    }

    private static void adapt(MethodNode method) {
        for (AbstractInsnNode one : method.instructions.toArray()) {
            if (one instanceof MethodInsnNode call && call.name.equals("getSystemClassLoader")) {
                method.instructions.insertBefore(
                        call, new MethodInsnNode(Opcodes.INVOKESTATIC, THREAD, "currentThread", "()L" + THREAD + ";"));
                method.instructions.set(
                        call, new MethodInsnNode(Opcodes.INVOKEVIRTUAL, THREAD, "getContextClassLoader", call.desc));
            } else if (one instanceof FieldInsnNode field
                    && field.getOpcode() == Opcodes.PUTSTATIC
                    && (field.owner + "." + field.name).equals(PACKAGE + "MockStdio.initialized")) {
                method.instructions.set(field, new InsnNode(Opcodes.POP));
            }
        }
    }
}
