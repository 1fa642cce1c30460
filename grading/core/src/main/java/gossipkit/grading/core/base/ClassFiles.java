package gossipkit.grading.core.base;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;

/** Reads and changes the kit's own class files. */
public final class ClassFiles {

    private ClassFiles() {}

    /** @throws GraderFault if that loader has no class of that binary name */
    public static byte[] read(ClassLoader loader, String name) {
        try (InputStream bytes = loader.getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (bytes == null) {
                throw new GraderFault("the class " + name + " is missing");
            }
            return bytes.readAllBytes();
        } catch (IOException e) {
            throw new GraderFault("the class " + name + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** @param names the new internal name for each old one */
    public static byte[] renamed(byte[] classFile, Map<String, String> names) {
        ClassWriter writer = new ClassWriter(0);
        new ClassReader(classFile).accept(new ClassRemapper(writer, new SimpleRemapper(Opcodes.ASM9, names)), 0);
        return writer.toByteArray();
    }
}
