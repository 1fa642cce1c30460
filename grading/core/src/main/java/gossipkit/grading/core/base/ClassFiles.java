package gossipkit.grading.core.base;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;
import org.objectweb.asm.tree.ClassNode;

/** Reads, renames and edits class files with ASM, and splits class names. */
public final class ClassFiles {

    private ClassFiles() {}

    /** @throws GraderFault if the loader has no class with this binary name */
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

    /** Whether the type's class file contains a match of the regular expression. Write packages as {@code a/b/}. */
    public static boolean refersTo(Class<?> type, String classes) {
        return Pattern.compile(classes)
                .matcher(new String(read(type.getClassLoader(), type.getName()), StandardCharsets.ISO_8859_1))
                .find();
    }

    /** The classes that a class file names, written as {@code a/b/C}. */
    public static Set<String> namedIn(ClassNode type) {
        Set<String> names = new LinkedHashSet<>();
        Remapper collector = new Remapper(Opcodes.ASM9) {
            @Override
            public String map(String name) {
                names.add(name);
                return name;
            }
        };
        type.accept(new ClassRemapper(new ClassNode(), collector));
        return names;
    }

    /** A class file with other names for the top-level classes in it. The function gets and returns binary names. */
    public static byte[] renamed(byte[] classFile, UnaryOperator<String> topLevelNames) {
        ClassWriter writer = new ClassWriter(0);
        Remapper remapper = new Remapper(Opcodes.ASM9) {
            @Override
            public String map(String name) {
                return renamed(name.replace('/', '.'), topLevelNames).replace('.', '/');
            }
        };
        new ClassReader(classFile).accept(new ClassRemapper(writer, remapper), 0);
        return writer.toByteArray();
    }

    /** Renames class files, and the binary names that they are listed by. */
    public static SortedMap<String, byte[]> renamed(Map<String, byte[]> classes, UnaryOperator<String> topLevelNames) {
        SortedMap<String, byte[]> renamed = new TreeMap<>();
        classes.forEach((name, bytes) -> renamed.put(renamed(name, topLevelNames), renamed(bytes, topLevelNames)));
        return renamed;
    }

    /** The binary name that a class gets when its top-level class is renamed. */
    public static String renamed(String name, UnaryOperator<String> topLevelNames) {
        return topLevelNames.apply(topLevel(name))
                + name.substring(topLevel(name).length());
    }

    public static String topLevel(String name) {
        return name.contains("$") ? name.substring(0, name.indexOf('$')) : name;
    }

    public static ClassNode parse(byte[] classFile) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, 0);
        return type;
    }

    /** The class file after a change that adds no jumps. */
    public static byte[] edited(byte[] classFile, Consumer<ClassNode> change) {
        ClassNode type = parse(classFile);
        change.accept(type);
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        return writer.toByteArray();
    }

    /** The full name of a type in a package, which may be the unnamed one. */
    public static String qualified(String packageName, String name) {
        return packageName.isEmpty() ? name : packageName + "." + name;
    }

    /** The package in a full name; empty if there is none. */
    public static String packageName(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('.')));
    }

    public static String simpleName(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }
}
