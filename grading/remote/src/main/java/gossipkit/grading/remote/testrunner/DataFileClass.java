package gossipkit.grading.remote.testrunner;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/** Packs a data file of a learner's tests into the constants of a class file, so that it travels with the tests. */
public final class DataFileClass {

    /** The start of the message for a test whose data file is missing. */
    public static final String MISSING = "the kit has no file ";

    /** No source can declare a class with such a name. */
    private static final String PREFIX = "data-";

    /** A constant has at most 65,535 bytes, and a character of Latin-1 takes one or two. */
    private static final int CHARS_PER_CONSTANT = 30_000;

    private DataFileClass() {}

    /** Adds a class with the content to {@code classes}, and returns the resource name that tests read it by. */
    public static String add(byte[] content, Map<String, byte[]> classes) {
        String name = PREFIX + UUID.nameUUIDFromBytes(content);
        ClassWriter writer = new ClassWriter(0);
        writer.visit(Opcodes.V17, Opcodes.ACC_FINAL, name, null, "java/lang/Object", null);
        for (int start = 0; start < content.length; start += CHARS_PER_CONSTANT) {
            int length = Math.min(CHARS_PER_CONSTANT, content.length - start);
            String part = new String(content, start, length, StandardCharsets.ISO_8859_1);
            writer.visitField(Opcodes.ACC_STATIC, "from" + start, "Ljava/lang/String;", null, part);
        }
        classes.put(name, writer.toByteArray());
        return "/" + name;
    }

    static boolean isNamed(String name) {
        return name.startsWith(PREFIX);
    }

    static InputStream open(byte[] classFile) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, 0);
        // The kit adds fields of its own to each class of the tests.
        String content = type.fields.stream()
                .filter(field -> field.value instanceof String)
                .map(field -> (String) field.value)
                .collect(Collectors.joining());
        return new ByteArrayInputStream(content.getBytes(StandardCharsets.ISO_8859_1));
    }
}
