package gossipkit.grading.remote.host;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;

/**
 * The fields of a submission that all of its members could reach: static ones, and those of enum constants. It does not
 * matter whether they look constant: each member gets its own, see {@link Statics}.
 */
final class StateFields {
    private final Map<String, ClassNode> classes = new HashMap<>();

    /** Whether each field is one, by its class, a dot and its name. */
    private final Map<String, Boolean> fields = new HashMap<>();

    StateFields(Collection<byte[]> classFiles) {
        for (byte[] classFile : classFiles) {
            ClassNode type = new ClassNode();
            new ClassReader(classFile).accept(type, ClassReader.SKIP_CODE);
            classes.put(type.name, type);
            type.fields.forEach(field -> fields.put(type.name + "." + field.name, isState(type, field)));
        }
    }

    private static boolean isState(ClassNode type, FieldNode field) {
        boolean shared = (type.access & Opcodes.ACC_ENUM) != 0 || (field.access & Opcodes.ACC_STATIC) != 0;
        boolean ofJavac = (field.access & (Opcodes.ACC_SYNTHETIC | Opcodes.ACC_ENUM)) != 0;
        return shared && field.value == null && !ofJavac;
    }

    /** The class that declares a field, which that class may have inherited; empty if it is none of these fields. */
    Optional<String> owner(String type, String field) {
        return declaring(type, field).findFirst().filter(owner -> fields.get(owner + "." + field));
    }

    /** In the order of the JVM Specification, 5.4.3.2. */
    private Stream<String> declaring(String type, String field) {
        ClassNode own = classes.get(type);
        if (own == null) {
            return Stream.empty();
        }
        return fields.containsKey(type + "." + field)
                ? Stream.of(type)
                : Stream.concat(own.interfaces.stream(), Stream.of(own.superName))
                        .flatMap(above -> declaring(above, field));
    }
}
