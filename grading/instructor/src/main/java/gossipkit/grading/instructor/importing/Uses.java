package gossipkit.grading.instructor.importing;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.submission.ClassSource;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** What the class files of some tests use of a class. */
final class Uses {

    private final Set<String> owners = new HashSet<>();
    private final String own;
    private final Set<String> calls = new TreeSet<>();
    private final Set<String> fields = new TreeSet<>();
    private boolean extended;

    /** @param tests top-level classes */
    Uses(Class<?> type, Collection<Class<?>> tests) {
        this.own = Type.getInternalName(type);
        owners.add(own);
        new ClassSource(type, name -> name).supertypes().forEach(parent -> owners.add(Type.getInternalName(parent)));
        tests.stream().flatMap(test -> Stream.of(test.getNestMembers())).forEach(test -> {
            ClassNode node = new ClassNode();
            new ClassReader(ClassFiles.read(test.getClassLoader(), test.getName())).accept(node, 0);
            extended |= own.equals(node.superName);
            node.methods.forEach(method -> method.instructions.forEach(this::add));
        });
    }

    private void add(AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            add(call.owner, call.name, call.desc);
        } else if (instruction instanceof FieldInsnNode field && field.owner.equals(own)) {
            fields.add(field.name);
        } else if (instruction instanceof InvokeDynamicInsnNode lambda) {
            Stream.of(lambda.bsmArgs)
                    .filter(Handle.class::isInstance)
                    .map(Handle.class::cast)
                    .forEach(target -> add(target.getOwner(), target.getName(), target.getDesc()));
        }
    }

    private void add(String owner, String name, String descriptor) {
        if (name.equals("<init>") ? owner.equals(own) : owners.contains(owner)) {
            calls.add(name.equals("<init>") ? descriptor : name + Type.getArgumentCount(descriptor));
        }
    }

    /** Whether they call that constructor, or a method with that name and so many parameters. */
    boolean has(Executable member) {
        return calls.contains(
                member instanceof Constructor<?> constructor
                        ? Type.getConstructorDescriptor(constructor)
                        : member.getName() + member.getParameterCount());
    }

    /** How many constructors and methods they call. */
    int count() {
        return calls.size();
    }

    /** The fields that they read or write. The compiler has replaced constants with their values. */
    Set<String> fields() {
        return fields;
    }

    /** Whether one of them is a subclass. */
    boolean extendIt() {
        return extended;
    }
}
