package gossipkit.grading.remote.host;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Makes a class use {@link StandIns} (repeatable JDK replacements), and can replace Object's {@code hashCode()}. */
final class ClassWithStandIns extends CallRewriter {

    /** No source can declare a field with a hyphen in its name. */
    private static final String IDENTITY_FIELD = "identity-number";

    private String className;
    private boolean needsHashCode;

    ClassWithStandIns(ClassVisitor next, boolean addsHashCode) {
        super(next, "stand-in-");
        needsHashCode = addsHashCode;
    }

    @Override
    protected Optional<Consumer<MethodVisitor>> replacement(
            int opcode, String owner, String name, String type, boolean ofInterface) {
        return StandIns.of(opcode, owner, name, type, ofInterface);
    }

    @Override
    protected Optional<Consumer<MethodVisitor>> fieldReplacement(String owner, String name, String type) {
        if (!owner.equals("java/lang/System") || name.equals("in")) {
            return Optional.empty();
        }
        String stream = name.toUpperCase(Locale.ROOT);
        return Optional.of(code -> code.visitFieldInsn(Opcodes.GETSTATIC, StandIns.SYSTEM, stream, type));
    }

    @Override
    public void visit(int version, int access, String name, String signature, String parent, String[] interfaces) {
        className = name;
        needsHashCode &= (access & Opcodes.ACC_INTERFACE) == 0 && parent.equals("java/lang/Object");
        super.visit(version, access, name, signature, parent, interfaces);
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
        needsHashCode &= !(name + type).equals("hashCode()I");
        return super.visitMethod(access, name, type, signature, thrown);
    }

    @Override
    public void visitEnd() {
        if (needsHashCode) {
            addHashCode();
        }
        super.visitEnd();
    }

    /** Adds {@code return RepeatableHashes.ofNumber(field = RepeatableHashes.number(field));} and its field. */
    private void addHashCode() {
        super.visitField(HIDDEN, IDENTITY_FIELD, "I", null, null).visitEnd();
        MethodVisitor code = cv.visitMethod(Opcodes.ACC_PUBLIC, "hashCode", "()I", null, null);
        code.visitCode();
        code.visitVarInsn(Opcodes.ALOAD, 0);
        code.visitInsn(Opcodes.DUP);
        code.visitFieldInsn(Opcodes.GETFIELD, className, IDENTITY_FIELD, "I");
        code.visitMethodInsn(Opcodes.INVOKESTATIC, StandIns.HASHES, "number", "(I)I", false);
        code.visitInsn(Opcodes.DUP_X1);
        code.visitFieldInsn(Opcodes.PUTFIELD, className, IDENTITY_FIELD, "I");
        code.visitMethodInsn(Opcodes.INVOKESTATIC, StandIns.HASHES, "ofNumber", "(I)I", false);
        code.visitInsn(Opcodes.IRETURN);
        code.visitMaxs(3, 1);
        code.visitEnd();
    }
}
