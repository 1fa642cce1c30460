package gossipkit.grading.remote.testrunner;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;

/**
 * Makes the methods of a submission report to the {@link CallTrace}. Hooks in the test would miss the calls that it
 * makes by reflection, by method references and through given classes.
 */
final class TracedClass extends ClassVisitor {
    private static final Type TRACE = Type.getType(CallTrace.class);

    private final Type owner;

    private TracedClass(Type owner, ClassVisitor next) {
        super(Opcodes.ASM9, next);
        this.owner = owner;
    }

    static byte[] of(byte[] classFile) {
        ClassReader reader = new ClassReader(classFile);
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        reader.accept(new TracedClass(Type.getObjectType(reader.getClassName()), writer), ClassReader.EXPAND_FRAMES);
        return writer.toByteArray();
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
        MethodVisitor next = super.visitMethod(access, name, type, signature, thrown);
        return (access & Opcodes.ACC_BRIDGE) == 0 ? new TracedMethod(next, access, name, type) : next;
    }

    private final class TracedMethod extends GeneratorAdapter {
        private final boolean isConstructor = getName().equals("<init>");
        private final int callHandleSlot = newLocal(Type.getType(Object.class));
        private Label start;
        private Label body;

        TracedMethod(MethodVisitor next, int access, String name, String type) {
            super(Opcodes.ASM9, next, access, name, type);
        }

        @Override
        public void visitCode() {
            super.visitCode();
            start = mark();
            if (isConstructor || (getAccess() & Opcodes.ACC_STATIC) != 0) {
                push(owner);
            } else {
                loadThis();
            }
            push(getName());
            push(Type.getMethodDescriptor(getReturnType(), getArgumentTypes()));
            loadArgArray();
            push((getAccess() & (Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC)) == 0
                    && !getName().equals("<clinit>"));
            invokeStatic(TRACE, Method.getMethod("Object enter(Object, String, String, Object[], boolean)"));
            storeLocal(callHandleSlot);
            body = mark();
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
                if (isConstructor) {
                    loadThis();
                } else if (opcode == Opcodes.RETURN) {
                    push(Type.getType(Void.class));
                } else {
                    super.visitInsn(getReturnType().getSize() == 2 ? Opcodes.DUP2 : Opcodes.DUP);
                    valueOf(getReturnType());
                }
                loadLocal(callHandleSlot);
                invokeStatic(TRACE, Method.getMethod("void returned(Object, Object)"));
            }
            super.visitInsn(opcode);
        }

        /** A debugger that steps into the method must see the arguments. */
        @Override
        public void visitLocalVariable(String name, String type, String signature, Label from, Label to, int slot) {
            super.visitLocalVariable(name, type, signature, slot < firstLocal ? start : from, to, slot);
        }

        @Override
        public void visitMaxs(int stack, int locals) {
            // The JVM allows no handler around the call of super().
            if (!isConstructor) {
                catchException(body, mark(), null);
                visitFrame(Opcodes.F_NEW, 0, new Object[0], 1, new Object[] {"java/lang/Throwable"});
                dup();
                loadLocal(callHandleSlot);
                invokeStatic(TRACE, Method.getMethod("void threw(Throwable, Object)"));
                throwException();
            }
            super.visitMaxs(stack, locals);
        }
    }
}
