package gossipkit.tests.purity;

import gossipkit.tests.purity.jdk.SequentialMaps;
import java.lang.reflect.Modifier;
import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;

/** Part of the gate: redirects parallel bulk operations of {@code ConcurrentHashMap} to {@link SequentialMaps}. */
final class BulkOperationRewriter {

    static final Handle BOOTSTRAP = new Handle(
            Opcodes.H_INVOKESTATIC,
            Type.getInternalName(SequentialMaps.class),
            "link",
            "(L" + ForbiddenUses.LOOKUP
                    + ";Ljava/lang/String;Ljava/lang/invoke/MethodType;)Ljava/lang/invoke/CallSite;",
            false);

    private static final String MAP = "java/util/concurrent/ConcurrentHashMap";

    private BulkOperationRewriter() {}

    /** A {@code super} call does not count, because its substitute would call the override. */
    static boolean isBulkOperation(Handle target, OwnClasses own) {
        // A bulk operation is a method of the map whose first parameter is a long (J): the parallelism threshold.
        return target.getTag() == Opcodes.H_INVOKEVIRTUAL
                && target.getDesc().startsWith("(J")
                && own.outsideOwners(target.getOwner(), target.getName(), target.getDesc())
                        .contains(MAP)
                && OwnClasses.areDeclaring(Set.of(MAP), target.getName(), target.getDesc());
    }

    static InvokeDynamicInsnNode replacementCall(Handle operation) {
        String withMap = "(L" + MAP + ";" + operation.getDesc().substring(1);
        return new InvokeDynamicInsnNode(operation.getName(), withMap, BOOTSTRAP);
    }

    /** Adds to the class a method that makes the {@link #replacementCall}, as the target for a method reference. */
    static Handle addBridge(ClassNode type, Handle operation) {
        InvokeDynamicInsnNode call = replacementCall(operation);
        String name = "sequential-" + type.methods.size();
        int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
        int slots = Type.getArgumentsAndReturnSizes(call.desc) >> 2;
        GeneratorAdapter code = new GeneratorAdapter(access, new Method(name, call.desc), null, null, type);
        code.loadArgs();
        call.accept(code);
        code.returnValue();
        code.visitMaxs(slots, slots);
        return new Handle(Opcodes.H_INVOKESTATIC, type.name, name, call.desc, Modifier.isInterface(type.access));
    }
}
