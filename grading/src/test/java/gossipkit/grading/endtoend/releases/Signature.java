package gossipkit.grading.endtoend.releases;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.sim.Simulation;
import gossipkit.tests.Check;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apiguardian.api.API;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;

/** Public types without their code, for japicmp to compare. */
record Signature(SortedMap<String, byte[]> classes) {

    /** The module exercise without the starters, what every lab is built from, and what the authors' guide names. */
    private static final String ALWAYS_OFFERED =
            "gossipkit/(?!exercise/|tests/).*|gossipkit/tests/((protocol|simulation|story|viva)/)?\\w+"
                    + "|gossipkit/tests/swim/model/(Model|Call|Clause|Finding)";

    /** The types in the packages below a lab's checks. */
    private static final String OFFERED_IF_USED = "gossipkit/tests/(?!purity/)\\w+/\\w+/\\w+";

    private static final Pattern TYPE = Pattern.compile("gossipkit/[\\w/]+");

    private static final int VISIBLE = Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED;

    /** All classes of the modules exercise and tests. */
    static Signature ofKit() throws IOException {
        return read(List.of(CodeSources.of(Simulation.class), CodeSources.of(Check.class)));
    }

    /** All classes in those jars or folders. */
    static Signature read(List<Path> places) throws IOException {
        SortedMap<String, byte[]> classes = new TreeMap<>();
        for (Path place : places) {
            CodeSources.read(place, root -> {
                try (Stream<Path> files = Files.walk(root)) {
                    for (Path file : files.filter(one -> one.toString().endsWith(".class"))
                            .toList()) {
                        byte[] bytes = Files.readAllBytes(file);
                        classes.put(new ClassReader(bytes).getClassName(), bytes);
                    }
                }
            });
        }
        return new Signature(classes);
    }

    /**
     * Only what a release promises to keep. Of a lab's harness, these are the types that its checks use. Types and
     * members with {@code @API(status = INTERNAL)} are left out.
     */
    Signature offered() {
        Set<String> usedByChecks = classes.entrySet().stream()
                .filter(type -> type.getKey().matches("gossipkit/tests/\\w+/[\\w$]+"))
                .map(type -> new String(type.getValue(), StandardCharsets.ISO_8859_1))
                .flatMap(text -> TYPE.matcher(text).results())
                .map(MatchResult::group)
                .collect(Collectors.toSet());
        SortedMap<String, byte[]> offered = new TreeMap<>(classes);
        offered.keySet().removeIf(name -> {
            String outer = name.split("\\$")[0];
            return !outer.matches(ALWAYS_OFFERED) && !(outer.matches(OFFERED_IF_USED) && usedByChecks.contains(outer));
        });
        offered.keySet().removeIf(this::isInternalType);
        offered.replaceAll((name, bytes) -> withoutInternalMembers(bytes));
        return new Signature(offered);
    }

    /** Whether the type, or a type that encloses it, is marked as internal. */
    private boolean isInternalType(String name) {
        int nesting = name.lastIndexOf('$');
        return marksInternal(parse(classes.get(name)).visibleAnnotations)
                || (nesting >= 0 && isInternalType(name.substring(0, nesting)));
    }

    private static byte[] withoutInternalMembers(byte[] bytes) {
        ClassNode type = parse(bytes);
        type.methods.removeIf(method -> marksInternal(method.visibleAnnotations));
        type.fields.removeIf(field -> marksInternal(field.visibleAnnotations));
        return bytesOf(type);
    }

    /** ASM gives null for no annotations, and an enum constant as an array of its type and its name. */
    private static boolean marksInternal(List<AnnotationNode> annotations) {
        return Stream.ofNullable(annotations)
                .flatMap(List::stream)
                .filter(annotation -> annotation.desc.equals(Type.getDescriptor(API.class)))
                .flatMap(annotation -> annotation.values.stream())
                .anyMatch(
                        value -> value instanceof String[] constant && constant[1].equals(API.Status.INTERNAL.name()));
    }

    private static ClassNode parse(byte[] bytes) {
        ClassNode type = new ClassNode();
        new ClassReader(bytes).accept(type, ClassReader.SKIP_CODE);
        return type;
    }

    private static byte[] bytesOf(ClassNode type) {
        ClassWriter writer = new ClassWriter(0);
        type.accept(writer);
        return writer.toByteArray();
    }

    /**
     * Writes the public ones into a jar.
     *
     * @param renaming changes the names of types, which have dots
     */
    Path write(Path jar, UnaryOperator<String> renaming) throws IOException {
        Remapper remapper = new Remapper(Opcodes.ASM9) {
            @Override
            public String map(String name) {
                return renaming.apply(name.replace('/', '.')).replace('.', '/');
            }
        };
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, byte[]> entry : classes.entrySet()) {
                ClassNode type = new ClassNode();
                new ClassReader(entry.getValue())
                        .accept(new ClassRemapper(type, remapper), ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
                if (isPublic(entry.getKey()) && isPublic(entry.getKey().split("\\$")[0])) {
                    add(type, zip);
                }
            }
        }
        return jar;
    }

    private boolean isPublic(String name) {
        return (new ClassReader(classes.get(name)).getAccess() & Opcodes.ACC_PUBLIC) != 0;
    }

    private static void add(ClassNode type, ZipOutputStream zip) throws IOException {
        type.methods.removeIf(method -> (method.access & VISIBLE) == 0);
        type.fields.removeIf(field -> (field.access & VISIBLE) == 0);
        ZipEntry entry = new ZipEntry(type.name + ".class");
        entry.setTimeLocal(LocalDateTime.of(2026, 1, 1, 0, 0));
        zip.putNextEntry(entry);
        zip.write(bytesOf(type));
    }
}
