package gossipkit.grading.remote.host;

import java.util.Optional;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Makes a class keep its {@link StateFields} in the {@link Statics} of the member that is being called. */
final class UnsharedClass extends ClassVisitor {
    private static final String STATICS = Type.getInternalName(Statics.class);
    private static final String CONSTRUCTOR = "<init>";
    private static final String OF_JVM = "<clinit>";

    private final ClassNode original;
    private final StateFields fields;

    /** The static initialiser, which may write to any of the fields. */
    private final Optional<MethodNode> initialiser;

    UnsharedClass(ClassNode original, StateFields fields, ClassVisitor to) {
        super(Opcodes.ASM9, to);
        this.original = original;
        this.fields = fields;
        this.initialiser = original.methods.stream()
                .filter(method -> method.name.equals(OF_JVM) && (original.access & Opcodes.ACC_SYNTHETIC) == 0)
                .findFirst();
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
        return new UnsharedMethod(access, name, super.visitMethod(access, name, type, signature, thrown));
    }

    /** Adds the copy of the static initialiser. */
    @Override
    public void visitEnd() {
        initialiser.ifPresent(code -> code.accept(
                visitMethod(code.access | Opcodes.ACC_PRIVATE, Statics.INITIALISER, code.desc, null, null)));
        super.visitEnd();
    }

    private final class UnsharedMethod extends MethodVisitor {
        private final int access;
        private final String name;
        private final Label start = new Label();

        UnsharedMethod(int access, String name, MethodVisitor to) {
            super(Opcodes.ASM9, to);
            this.access = access;
            this.name = name;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            if (name.equals(OF_JVM)) {
                callWithClass("beginLoading");
                super.visitLabel(start);
            } else if (initialiser.isPresent() && (name.equals(CONSTRUCTOR) || (access & Opcodes.ACC_STATIC) != 0)) {
                callWithClass("initialise");
            }
        }

        private void callWithClass(String method) {
            super.visitLdcInsn(Type.getObjectType(original.name));
            call(method, "(Ljava/lang/Class;)V");
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode == Opcodes.RETURN && name.equals(OF_JVM)) {
                call("endLoading", "()V");
            }
            super.visitInsn(opcode);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String method, String type, boolean isInterface) {
            super.visitMethodInsn(opcode, owner, method, type, isInterface);
            if (hasMadeEnumConstant(owner, method)) {
                // this = Statics.original(this)
                super.visitVarInsn(Opcodes.ALOAD, 0);
                call("original", "(Ljava/lang/Enum;)Ljava/lang/Enum;");
                super.visitTypeInsn(Opcodes.CHECKCAST, original.name);
                super.visitVarInsn(Opcodes.ASTORE, 0);
            }
        }

        /** Whether that call is {@code super(...)} or {@code this(...)} in the constructor of an enum. */
        private boolean hasMadeEnumConstant(String owner, String method) {
            return (original.access & Opcodes.ACC_ENUM) != 0
                    && name.equals(CONSTRUCTOR)
                    && method.equals(CONSTRUCTOR)
                    && (owner.equals(original.superName) || owner.equals(original.name));
        }

        @Override
        public void visitFieldInsn(int opcode, String type, String field, String kind) {
            Optional<String> owner = fields.owner(type, field);
            if (owner.isPresent()) {
                useCell(opcode, owner.get(), field, Type.getType(kind));
            } else if (opcode == Opcodes.PUTSTATIC && name.equals(Statics.INITIALISER)) {
                // Enum constants stay those that the JDK knows.
                super.visitInsn(Opcodes.POP);
            } else {
                super.visitFieldInsn(opcode, type, field, kind);
            }
        }

        private void useCell(int opcode, String owner, String field, Type value) {
            boolean isStatic = opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC;
            boolean wide = value.getSize() == 2;
            if (isStatic) {
                super.visitLdcInsn(Type.getObjectType(owner));
            } else if (opcode == Opcodes.PUTFIELD) {
                // constant, value -> value, constant
                instructions(wide ? Opcodes.DUP2_X1 : Opcodes.DUP_X1, wide ? Opcodes.POP2 : Opcodes.POP);
            }
            Type array = Type.getType("[" + value.getDescriptor());
            super.visitLdcInsn(owner + "." + field);
            super.visitLdcInsn(array);
            call(
                    "cell",
                    (isStatic ? "(Ljava/lang/Class;" : "(Ljava/lang/Enum;")
                            + "Ljava/lang/String;Ljava/lang/Class;)Ljava/lang/Object;");
            super.visitTypeInsn(Opcodes.CHECKCAST, array.getInternalName());
            super.visitInsn(Opcodes.ICONST_0);
            if (opcode == Opcodes.GETSTATIC || opcode == Opcodes.GETFIELD) {
                super.visitInsn(value.getOpcode(Opcodes.IALOAD));
            } else {
                // value, cell, 0 -> cell, 0, value
                instructions(wide ? Opcodes.DUP2_X2 : Opcodes.DUP2_X1, Opcodes.POP2, value.getOpcode(Opcodes.IASTORE));
            }
        }

        private void instructions(int... opcodes) {
            for (int opcode : opcodes) {
                super.visitInsn(opcode);
            }
        }

        private void call(String method, String type) {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, STATICS, method, type, false);
        }

        @Override
        public void visitMaxs(int stack, int locals) {
            if (name.equals(OF_JVM)) {
                endLoadingIfItThrows();
            }
            super.visitMaxs(stack + 4, locals);
        }

        private void endLoadingIfItThrows() {
            Label handler = new Label();
            super.visitTryCatchBlock(start, handler, handler, null);
            super.visitLabel(handler);
            super.visitFrame(Opcodes.F_FULL, 0, null, 1, new Object[] {Type.getInternalName(Throwable.class)});
            call("endLoading", "()V");
            super.visitInsn(Opcodes.ATHROW);
        }
    }
}
