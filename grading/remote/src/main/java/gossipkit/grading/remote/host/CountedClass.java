package gossipkit.grading.remote.host;

import java.util.HashMap;
import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;

/** Puts a call of {@link Steps#count} before each jump back, and at the beginning of each method. */
public final class CountedClass extends ClassVisitor {

    private static final String STEPS = Type.getInternalName(Steps.class);

    private String owner;
    private int methods;

    private CountedClass(ClassVisitor to) {
        super(Opcodes.ASM9, to);
    }

    /**
     * The same class, which counts and uses the {@link StandIns}.
     *
     * @param unshared the fields that each member is to have for itself
     * @throws ClassFormatError if it is too large for that, or no class file
     */
    static byte[] of(byte[] classFile, StateFields unshared) {
        try {
            ClassNode type = new ClassNode();
            new ClassReader(classFile).accept(type, 0);
            ClassWriter writer = new ClassWriter(0);
            ClassVisitor counted = StandIns.usedIn(new CountedClass(writer));
            type.accept(new UnsharedClass(type, unshared, counted));
            return writer.toByteArray();
        } catch (MethodTooLargeException e) {
            throw new ClassFormatError("the method " + e.getMethodName() + " is too large");
        } catch (RuntimeException e) {
            throw new ClassFormatError("this is no class file that the kit can read: " + e);
        }
    }

    /** A visitor for a class that tests may inspect by reflection: it adds neither a field nor a {@code hashCode()}. */
    public static ClassVisitor keepingMembers(ClassVisitor next) {
        return StandIns.usedIn(new CountedClass(next), false);
    }

    @Override
    public void visit(int version, int access, String name, String signature, String parent, String[] interfaces) {
        owner = name;
        super.visit(version, access, name, signature, parent, interfaces);
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
        return new CountedMethod(
                super.visitMethod(access, name, type, signature, thrown), StepSite.ofMethod(owner, name, methods++));
    }

    private static final class CountedMethod extends MethodVisitor {

        /** The labels so far, each with its site: a jump to one of them goes back. */
        private final Map<Label, Integer> sites = new HashMap<>();

        private final int entry;
        private int line;

        CountedMethod(MethodVisitor to, int entry) {
            super(Opcodes.ASM9, to);
            this.entry = entry;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            count(entry);
        }

        @Override
        public void visitLabel(Label label) {
            sites.put(label, StepSite.ofLoop(entry, sites.size(), line));
            super.visitLabel(label);
        }

        @Override
        public void visitLineNumber(int number, Label start) {
            line = number;
            sites.put(start, StepSite.ofLoop(entry, sites.size() - 1, number));
            super.visitLineNumber(number, start);
        }

        @Override
        public void visitJumpInsn(int opcode, Label to) {
            countIfBack(to);
            super.visitJumpInsn(opcode, to);
        }

        @Override
        public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... labels) {
            countIfBack(otherwise, labels);
            super.visitTableSwitchInsn(min, max, otherwise, labels);
        }

        @Override
        public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] labels) {
            countIfBack(otherwise, labels);
            super.visitLookupSwitchInsn(otherwise, keys, labels);
        }

        private void countIfBack(Label first, Label... others) {
            Integer loop = sites.get(first);
            for (int i = 0; loop == null && i < others.length; i++) {
                loop = sites.get(others[i]);
            }
            if (loop != null) {
                count(loop);
            }
        }

        private void count(int site) {
            super.visitLdcInsn(site);
            super.visitMethodInsn(Opcodes.INVOKESTATIC, STEPS, "count", "(I)V", false);
        }

        @Override
        public void visitMaxs(int stack, int locals) {
            super.visitMaxs(stack + 1, locals);
        }
    }
}
