package gossipkit.grading.remote.host;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The fields of a submission that all of its members could reach: static ones, and those of enum constants. It does not
 * matter whether they look constant: each member gets its own, see {@link Statics}.
 */
final class StateFields {
    private final Map<String, ClassReader> classes = new HashMap<>();

    /** For each class, whether each of its fields is one. */
    private final Map<String, Map<String, Boolean>> fields = new HashMap<>();

    private final Set<String> initialised = new HashSet<>();

    StateFields(Collection<byte[]> classFiles) {
        classFiles.stream().map(ClassReader::new).forEach(this::add);
    }

    private void add(ClassReader type) {
        boolean isEnum = (type.getAccess() & Opcodes.ACC_ENUM) != 0;
        Map<String, Boolean> own = new HashMap<>();
        type.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public FieldVisitor visitField(
                            int access, String name, String kind, String signature, Object literal) {
                        boolean ofJavac = (access & (Opcodes.ACC_SYNTHETIC | Opcodes.ACC_ENUM)) != 0;
                        own.put(name, (isEnum || (access & Opcodes.ACC_STATIC) != 0) && literal == null && !ofJavac);
                        return null;
                    }

                    @Override
                    public MethodVisitor visitMethod(
                            int access, String name, String kind, String signature, String[] thrown) {
                        if (name.equals(UnsharedClass.OF_JVM) && (type.getAccess() & Opcodes.ACC_SYNTHETIC) == 0) {
                            initialised.add(type.getClassName());
                        }
                        return null;
                    }
                },
                ClassReader.SKIP_CODE);
        classes.put(type.getClassName(), type);
        fields.put(type.getClassName(), own);
    }

    /** Whether that class has a static initialiser, which may write to any of them. */
    boolean hasInitialiser(String type) {
        return initialised.contains(type);
    }

    /** The class that declares a field, which that class may have inherited; empty if it is none of these fields. */
    Optional<String> owner(String type, String field) {
        return declaring(type, field)
                .findFirst()
                .filter(owner -> fields.get(owner).get(field));
    }

    /** In the order of the JVM Specification, 5.4.3.2. */
    private Stream<String> declaring(String type, String field) {
        ClassReader own = classes.get(type);
        if (own == null) {
            return Stream.empty();
        }
        return fields.get(type).containsKey(field)
                ? Stream.of(type)
                : Stream.concat(Stream.of(own.getInterfaces()), Stream.of(own.getSuperName()))
                        .flatMap(above -> declaring(above, field));
    }
}
