package gossipkit.grading.remote.host;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Base class of the bytecode visitors that replace calls, including method and constructor references. */
public abstract class CallRewriter extends ClassVisitor {

    static final int HIDDEN = Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC;

    private final String bridgePrefix;
    private final List<Runnable> bridges = new ArrayList<>();
    private String className;
    private boolean isInterface;

    /** @param bridgePrefix the prefix of added methods. A hyphen in it prevents clashes with declared methods */
    protected CallRewriter(ClassVisitor next, String bridgePrefix) {
        super(Opcodes.ASM9, next);
        this.bridgePrefix = bridgePrefix;
    }

    /** Writes the code that replaces a call; empty if the call stays. */
    protected abstract Optional<Consumer<MethodVisitor>> replacement(
            int opcode, String owner, String name, String type, boolean ofInterface);

    /** Writes the code that replaces the reading of a final static field; empty if it stays. */
    protected Optional<Consumer<MethodVisitor>> fieldReplacement(String owner, String name, String type) {
        return Optional.empty();
    }

    /** The class to instantiate or extend in place of {@code type}. */
    protected String subclassOf(String type) {
        return StandIns.subclassOf(type);
    }

    @Override
    public void visit(int version, int access, String name, String signature, String parent, String[] interfaces) {
        className = name;
        isInterface = (access & Opcodes.ACC_INTERFACE) != 0;
        super.visit(version, access, name, signature, subclassOf(parent), interfaces);
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
        return new Code(super.visitMethod(access, name, type, signature, thrown));
    }

    @Override
    public void visitEnd() {
        bridges.forEach(Runnable::run);
        super.visitEnd();
    }

    /** The target for a method reference that has captured values of the given types: the same, or a new bridge. */
    private Handle redirected(Handle target, Type[] captured) {
        int opcode = switch (target.getTag()) {
            case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
            case Opcodes.H_NEWINVOKESPECIAL, Opcodes.H_INVOKESPECIAL -> Opcodes.INVOKESPECIAL;
            case Opcodes.H_INVOKEINTERFACE -> Opcodes.INVOKEINTERFACE;
            default -> Opcodes.INVOKEVIRTUAL;
        };
        return replacement(opcode, target.getOwner(), target.getName(), target.getDesc(), target.isInterface())
                .map(call -> bridge(target, captured, call))
                .orElse(target);
    }

    /** Adds a static method that runs the replacement {@code call}, since a method reference needs a target. */
    private Handle bridge(Handle target, Type[] captured, Consumer<MethodVisitor> call) {
        boolean constructs = target.getTag() == Opcodes.H_NEWINVOKESPECIAL;
        Type owner = Type.getObjectType(target.getOwner());
        List<Type> parameters = new ArrayList<>(List.of(Type.getArgumentTypes(target.getDesc())));
        if (!constructs && target.getTag() != Opcodes.H_INVOKESTATIC) {
            parameters.add(0, captured.length > 0 ? captured[0] : owner);
        }
        Type result = constructs ? owner : Type.getReturnType(target.getDesc());
        String type = Type.getMethodDescriptor(result, parameters.toArray(Type[]::new));
        String name = bridgePrefix + bridges.size();
        bridges.add(() -> {
            MethodVisitor code = super.visitMethod(HIDDEN | Opcodes.ACC_STATIC, name, type, null, null);
            code.visitCode();
            if (constructs) {
                code.visitTypeInsn(Opcodes.NEW, subclassOf(target.getOwner()));
                code.visitInsn(Opcodes.DUP);
            }
            int slots = 0;
            for (Type parameter : parameters) {
                code.visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), slots);
                slots += parameter.getSize();
            }
            call.accept(code);
            code.visitInsn(result.getOpcode(Opcodes.IRETURN));
            code.visitMaxs(slots + BlockingCallGuard.STACK, slots);
            code.visitEnd();
        });
        return new Handle(Opcodes.H_INVOKESTATIC, className, name, type, isInterface);
    }

    private final class Code extends MethodVisitor {

        Code(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            super.visitTypeInsn(opcode, opcode == Opcodes.NEW ? subclassOf(type) : type);
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String type) {
            fieldReplacement(owner, name, type)
                    .ifPresentOrElse(read -> read.accept(mv), () -> super.visitFieldInsn(opcode, owner, name, type));
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String type, boolean ofInterface) {
            replacement(opcode, owner, name, type, ofInterface)
                    .ifPresentOrElse(
                            call -> call.accept(mv),
                            () -> super.visitMethodInsn(opcode, owner, name, type, ofInterface));
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String type, Handle bootstrap, Object... arguments) {
            Object[] replaced = arguments.clone();
            for (int i = 0; i < replaced.length; i++) {
                if (replaced[i] instanceof Handle target && target.getTag() > Opcodes.H_PUTSTATIC) {
                    replaced[i] = redirected(target, Type.getArgumentTypes(type));
                }
            }
            super.visitInvokeDynamicInsn(name, type, bootstrap, replaced);
        }

        @Override
        public void visitMaxs(int stack, int locals) {
            super.visitMaxs(stack + BlockingCallGuard.STACK, locals);
        }
    }
}
