package gossipkit.tests.purity;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/**
 * Part of the gate: replaces each forbidden type with an empty class that has the same superclasses. Fields,
 * parameters, casts and {@code catch} clauses can then keep their types, and no code of the forbidden type can run.
 */
final class PlaceholderRemapper extends Remapper {

    /** The package of the placeholders (the empty classes). No source file can declare it. */
    static final String PACKAGE = "not-allowed/";

    private static final String OBJECT = Type.getInternalName(Object.class);

    private final OwnClasses own; // The submission's classes.
    private final AllowedTypes allowed;
    private final SortedMap<String, byte[]> classes = new TreeMap<>();

    PlaceholderRemapper(OwnClasses own, AllowedTypes allowed) {
        super(Opcodes.ASM9);
        this.own = own;
        this.allowed = allowed;
    }

    /** A visitor that passes a class on with placeholders in it. */
    ClassVisitor usedIn(ClassVisitor next) {
        return new ClassRemapper(next, this);
    }

    /** The class files of the placeholders that were used so far, by binary name. */
    SortedMap<String, byte[]> classes() {
        return classes;
    }

    @Override
    public String map(String name) {
        if (own.contain(name) || name.equals(ForbiddenUses.LOOKUP) || allowed.allows(name.replace('/', '.'))) {
            return name;
        }
        String binaryName = (PACKAGE + name).replace('/', '.');
        if (!classes.containsKey(binaryName)) {
            classes.put(binaryName, emptyClass(name));
        }
        return PACKAGE + name;
    }

    @Override
    public Object mapValue(Object value) {
        return AllowedBootstraps.isAllowed(value) || AllowedBootstraps.isSwitchLabel(value)
                ? value
                : super.mapValue(value);
    }

    private byte[] emptyClass(String name) {
        List<Class<?>> real = OwnClasses.find(name, PlaceholderRemapper.class.getClassLoader());
        boolean isInterface = real.stream().anyMatch(Class::isInterface);
        String parent = real.stream()
                .filter(type -> type.getSuperclass() != null)
                .map(type -> map(Type.getInternalName(type.getSuperclass())))
                .findFirst()
                .orElse(OBJECT);
        ClassWriter writer = new ClassWriter(0);
        int access = Opcodes.ACC_PUBLIC | Opcodes.ACC_ABSTRACT | (isInterface ? Opcodes.ACC_INTERFACE : 0);
        writer.visit(Opcodes.V17, access, PACKAGE + name, null, parent, null);
        writer.visitSource(name.substring(name.lastIndexOf('/') + 1) + ".java", null);
        return writer.toByteArray();
    }
}
