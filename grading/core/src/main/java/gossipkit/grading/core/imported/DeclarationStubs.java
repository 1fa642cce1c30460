package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.ClassFiles;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InnerClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Strips class files down to the declarations that javac needs to compile an imported lab's tests against them. */
public final class DeclarationStubs {

    private final Map<String, byte[]> classes;
    private final Set<String> words;
    private final boolean forHandout;
    private final Set<String> reached = new HashSet<>();
    private final Deque<String> pending = new ArrayDeque<>();

    private DeclarationStubs(Map<String, byte[]> classes, Set<String> words, boolean forHandout) {
        this.classes = classes;
        this.words = words;
        this.forHandout = forHandout;
    }

    /** Stubs of the classes named in {@code words} (the tests' identifiers), and of those that the stubs name. */
    public static SortedMap<String, byte[]> of(Map<String, byte[]> classes, Set<String> words) {
        return new DeclarationStubs(classes, words, false).collect();
    }

    /** As {@link #of}, for a handout. Of the members that tests do not name, only inheritable methods stay. */
    public static SortedMap<String, byte[]> ofReference(Map<String, byte[]> classes, Set<String> words) {
        return new DeclarationStubs(classes, words, true).collect();
    }

    private SortedMap<String, byte[]> collect() {
        classes.keySet().stream()
                .filter(name -> words.contains(name.replaceFirst(".*[.$]", ""))) // the simple name
                .forEach(name -> reach(name.replace('.', '/')));
        List<ClassNode> types = new ArrayList<>();
        while (!pending.isEmpty()) {
            types.add(stubOf(pending.remove()));
        }
        SortedMap<String, byte[]> declarations = new TreeMap<>();
        for (ClassNode type : types) {
            type.innerClasses.removeIf(inner -> !reached.contains(inner.name));
            ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            type.accept(writer);
            declarations.put(type.name.replace('/', '.'), writer.toByteArray());
        }
        return declarations;
    }

    private void reach(String internalName) {
        if (reached.add(internalName) && classes.containsKey(internalName.replace('/', '.'))) {
            pending.add(internalName.replace('/', '.'));
            reach(internalName.replaceFirst("\\$[^$]*$", "")); // the enclosing class
        }
    }

    private ClassNode stubOf(String name) {
        ClassNode type = new ClassNode();
        new ClassReader(classes.get(name)).accept(type, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        type.nestMembers = null;
        type.fields.removeIf(field -> !words.contains(field.name) && (field.access & Opcodes.ACC_ENUM) == 0
                || forHandout && Modifier.isPrivate(field.access));
        type.methods.removeIf(method -> !keeps(method));
        type.methods.forEach(DeclarationStubs::addEmptyBody);
        reachTypesIn(type);
        return type;
    }

    /** Gives a method that was read without its code the shortest body that the JVM accepts. */
    public static void addEmptyBody(MethodNode method) {
        if ((method.access & (Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE)) == 0) {
            method.visitInsn(Opcodes.ACONST_NULL);
            method.visitInsn(Opcodes.ATHROW);
        }
    }

    private boolean keeps(MethodNode method) {
        boolean isNamed = words.contains(method.name) || method.name.equals("<init>");
        if (Modifier.isPrivate(method.access)) {
            // A private method is kept only so that javac can report that it is private.
            return isNamed && !forHandout;
        }
        int inheritable = Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED | Opcodes.ACC_ABSTRACT;
        return isNamed || (method.access & inheritable) != 0 || !forHandout && !Modifier.isStatic(method.access);
    }

    /** Skips the list of inner classes, which also names classes that only method bodies use. */
    private void reachTypesIn(ClassNode type) {
        List<InnerClassNode> inner = type.innerClasses;
        type.innerClasses = List.of();
        ClassFiles.namedIn(type).forEach(this::reach);
        type.innerClasses = inner;
    }
}
