package gossipkit.tests.purity;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Part of the gate: replaces each forbidden operation in a class with a trap, which is code that throws. An instruction
 * that only names a forbidden type, such as a cast, has no effect and stays: see {@link PlaceholderRemapper}.
 */
final class TrapInserter {

    private static final String REACHED_DESCRIPTOR =
            Type.getMethodDescriptor(Type.getType(Error.class), Type.getType(String.class));

    private final OwnClasses own; // The submission's classes.
    private final ForbiddenUses uses;
    private final Type trap; // The error class whose static reached(String) makes what a trap throws.
    private final Function<Violation, String> reason;

    TrapInserter(OwnClasses own, ForbiddenUses uses, Type trap, Function<Violation, String> reason) {
        this.own = own;
        this.uses = uses;
        this.trap = trap;
        this.reason = reason;
    }

    /** Inserts the traps. The class must have been read with {@code EXPAND_FRAMES}. */
    void addTo(ClassNode type) {
        for (MethodNode method : List.copyOf(type.methods)) {
            uses.inDeclaration(method).ifPresent(violation -> replaceDeclaration(type, method, violation));
        }
        type.methods.forEach(method -> replaceInstructions(type, method));
        if ((type.access & Opcodes.ACC_INTERFACE) == 0) {
            own.interfaceMethods(type).forEach(method -> overrideIfForbidden(type, method));
        }
    }

    private void replaceDeclaration(ClassNode type, MethodNode method, Violation violation) {
        type.methods.remove(method);
        type.methods.add(trapMethod(method.access & ~Opcodes.ACC_NATIVE, method, violation));
    }

    private void replaceInstructions(ClassNode type, MethodNode method) {
        int size = method.instructions.size();
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            violationIn(instruction)
                    .ifPresent(violation -> method.instructions.insertBefore(instruction, trap(violation)));
        }
        if (method.instructions.size() > size) {
            method.maxStack++;
            DeadCodeRemover.removeFrom(type, method);
        }
    }

    private Optional<Violation> violationIn(AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            return own.contain(call.owner) ? uses.inInherited(call.owner, call.name, call.desc) : uses.in(call);
        }
        if (instruction instanceof InvokeDynamicInsnNode lambda) { // Tags above H_PUTSTATIC are calls.
            return Stream.of(lambda.bsmArgs)
                    .filter(argument -> argument instanceof Handle handle && handle.getTag() > Opcodes.H_PUTSTATIC)
                    .map(Handle.class::cast)
                    .flatMap(target -> violationIn(target).stream())
                    .findFirst();
        }
        boolean mayRunOutsideCode = instruction.getOpcode() == Opcodes.NEW
                || instruction instanceof FieldInsnNode field && !own.contain(field.owner);
        return mayRunOutsideCode ? uses.in(instruction) : Optional.empty();
    }

    /** A method reference is refused where it is made: the code that calls it may be the JDK's. */
    private Optional<Violation> violationIn(Handle target) {
        return own.contain(target.getOwner())
                ? uses.inInherited(target.getOwner(), target.getName(), target.getDesc())
                : uses.in(new LdcInsnNode(target));
    }

    /** Adds a trap if the class implements a submission's interface with an inherited, forbidden method. */
    private void overrideIfForbidden(ClassNode type, MethodNode method) {
        boolean declared =
                type.methods.stream().anyMatch(one -> one.name.equals(method.name) && one.desc.equals(method.desc));
        if (!declared) {
            uses.inInherited(type.name, method.name, method.desc)
                    .ifPresent(violation -> type.methods.add(trapMethod(Opcodes.ACC_PUBLIC, method, violation)));
        }
    }

    private MethodNode trapMethod(int access, MethodNode like, Violation violation) {
        MethodNode method = new MethodNode(access, like.name, like.desc, null, null);
        method.instructions.add(trap(violation));
        method.maxStack = 1;
        method.maxLocals = Type.getArgumentsAndReturnSizes(like.desc) >> 2; // ASM puts the return size in two low bits.
        return method;
    }

    private InsnList trap(Violation violation) {
        InsnList code = new InsnList();
        code.add(new LdcInsnNode(reason.apply(violation)));
        code.add(new MethodInsnNode(Opcodes.INVOKESTATIC, trap.getInternalName(), "reached", REACHED_DESCRIPTOR));
        code.add(new InsnNode(Opcodes.ATHROW));
        return code;
    }
}
