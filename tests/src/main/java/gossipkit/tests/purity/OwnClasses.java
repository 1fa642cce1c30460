package gossipkit.tests.purity;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.objectweb.asm.Attribute;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** The classes that were handed in, and what they inherit. Types have their internal names: {@code java/util/List}. */
final class OwnClasses {

    /** The upper half of a version marks previews. */
    private static final int MAJOR = 0xffff;

    private static final String OBJECT = "java/lang/Object";

    /** The grader's own classes, some of which rewritten code calls. */
    private static final String GRADER = "gossipkit/grading/";

    private final Map<String, ClassNode> classes = new TreeMap<>();
    private final Map<String, Set<String>> library = new HashMap<>();

    /** @throws RuntimeException if it is no class file, or there is something in it that nobody here knows */
    void add(byte[] classFile) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, 0);
        if ((type.version & MAJOR) < Opcodes.V9) {
            throw new IllegalArgumentException("older than Java 9, where final fields can be set");
        }
        if (!find(type.name, ClassLoader.getPlatformClassLoader()).isEmpty()) {
            throw new IllegalArgumentException("it has the name of a class of Java");
        }
        if (type.name.startsWith(GRADER)) {
            throw new IllegalArgumentException("it is in a package of the grader");
        }
        requireKnown(type.attrs);
        type.fields.forEach(field -> requireKnown(field.attrs));
        type.methods.forEach(method -> requireKnown(method.attrs));
        Optional.ofNullable(type.recordComponents)
                .ifPresent(components -> components.forEach(component -> requireKnown(component.attrs)));
        if (classes.putIfAbsent(type.name, type) != null) {
            throw new IllegalArgumentException("there are two of that name");
        }
    }

    private static void requireKnown(List<Attribute> unknown) {
        if (unknown != null) {
            throw new IllegalArgumentException("unknown attribute " + unknown.get(0).type);
        }
    }

    Collection<ClassNode> all() {
        return classes.values();
    }

    boolean contain(String type) {
        return classes.containsKey(type);
    }

    private ClassNode get(String type) {
        return classes.get(type);
    }

    /**
     * The types outside that a method may come from. The JVM looks through the superclasses first, then through the
     * interfaces: whatever stands behind an own declaration is out of reach.
     *
     * @param owner the type by which it is called
     * @return none if it is declared in an own class
     */
    Set<String> outsideOwners(String owner, String name, String descriptor) {
        Set<String> outside = new LinkedHashSet<>();
        for (String type : lineage(owner)) {
            if (!contain(type)) {
                outside.addAll(library.computeIfAbsent(type, OwnClasses::libraryLineage));
            } else if (declares(get(type), name, descriptor)) {
                return outside;
            }
        }
        return outside;
    }

    /** Whether that type, or an own type that it inherits from, declares that method. */
    boolean declare(String owner, String name, String descriptor) {
        return lineage(owner).stream().anyMatch(type -> contain(type) && declares(get(type), name, descriptor));
    }

    /** Whether one of those types outside declares that method. */
    static boolean areDeclaring(Set<String> outside, String name, String descriptor) {
        return outside.stream()
                .flatMap(type -> find(type, OwnClasses.class.getClassLoader()).stream())
                .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
                .anyMatch(method -> method.getName().equals(name)
                        && Type.getMethodDescriptor(method).equals(descriptor));
    }

    /** Whether any of them has {@code BaseStream} or one of its subtypes as an interface. */
    boolean implementAStream() {
        return all().stream()
                .flatMap(type -> type.interfaces.stream())
                .anyMatch(name -> name.startsWith("java/util/stream/") && name.endsWith("Stream"));
    }

    /** The methods of own interfaces that an own class has; it may inherit them from outside. */
    Stream<MethodNode> interfaceMethods(ClassNode type) {
        return lineage(type.name).stream()
                .filter(this::contain)
                .map(this::get)
                .filter(one -> (one.access & Opcodes.ACC_INTERFACE) != 0)
                .flatMap(one -> one.methods.stream());
    }

    /** The name of the file that a class was compiled from. */
    static String sourceFile(ClassNode type) {
        return type.sourceFile == null ? type.name.replace('/', '.') + ".class" : type.sourceFile;
    }

    private static boolean declares(ClassNode type, String name, String descriptor) {
        return type.methods.stream().anyMatch(one -> one.name.equals(name) && one.desc.equals(descriptor));
    }

    /** The type, its superclasses and then all their interfaces, as far as they are own, and the first ones outside. */
    private Collection<String> lineage(String type) {
        Set<String> line = new LinkedHashSet<>();
        String next = type;
        while (next != null && line.add(next)) {
            next = contain(next) ? get(next).superName : null;
        }
        Deque<String> open = new ArrayDeque<>(line);
        while (!open.isEmpty()) {
            String one = open.remove();
            if (contain(one)) {
                get(one).interfaces.stream().filter(line::add).forEach(open::add);
            }
        }
        return line;
    }

    /** Looked up by reflection: these are the classes that the submission will meet. Nothing of them is initialised. */
    private static Set<String> libraryLineage(String type) {
        Set<String> line = new LinkedHashSet<>(List.of(type, OBJECT));
        Deque<Class<?>> open = new ArrayDeque<>(find(type, OwnClasses.class.getClassLoader()));
        while (!open.isEmpty()) {
            Class<?> one = open.remove();
            line.add(one.getName().replace('.', '/'));
            open.addAll(Arrays.asList(one.getInterfaces()));
            if (one.getSuperclass() != null) {
                open.add(one.getSuperclass());
            }
        }
        return line;
    }

    /** The class of that name, if there is one. */
    static List<Class<?>> find(String type, ClassLoader loader) {
        try {
            return List.of(Class.forName(type.replace('/', '.'), false, loader));
        } catch (ClassNotFoundException | LinkageError e) {
            // What is not there cannot be called.
            return List.of();
        }
    }
}
