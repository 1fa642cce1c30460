package gossipkit.grading.remote.host;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;

/**
 * A record: its components, one after another. None of them is null, since no vocabulary allows it.
 *
 * <p>Each record gets a class that reads and writes it, as somebody would write it by hand. With reflection or method
 * handles a grade would cost a quarter more.
 */
abstract class RecordCodec implements Codec {

    private static final String THIS = Type.getInternalName(RecordCodec.class);
    private static final String CODEC = Type.getInternalName(Codec.class);
    private static final String ENCODER = Type.getInternalName(Encoder.class);
    private static final String DECODER = Type.getInternalName(Decoder.class);
    private static final String OBJECT = Type.getInternalName(Object.class);
    private static final String CODECS = "codecs";

    /** Of those components that are neither numbers nor texts. */
    final Codec[] codecs;

    RecordCodec(Codec[] codecs) {
        this.codecs = codecs;
    }

    /** The codec of that record, whose class is made now. */
    static Codec of(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        Codec[] codecs = new Codec[components.length];
        for (int i = 0; i < codecs.length; i++) {
            codecs[i] = Codec.of(components[i].getGenericType());
        }
        if (!Modifier.isPublic(type.getModifiers())) {
            throw new IllegalArgumentException(type + " cannot be sent to another process: it is not public");
        }
        try {
            MethodHandles.Lookup here = MethodHandles.lookup();
            MethodHandles.Lookup made = here.defineHiddenClass(classFile(type, components), true);
            return (Codec) made.findConstructor(made.lookupClass(), MethodType.methodType(void.class, Codec[].class))
                    .invoke(codecs);
        } catch (Throwable e) {
            throw new IllegalArgumentException(type + " cannot be sent to another process", e);
        }
    }

    private static byte[] classFile(Class<?> type, RecordComponent[] components) {
        ClassWriter made = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        made.visit(Opcodes.V17, Opcodes.ACC_FINAL, THIS + "Of" + type.getSimpleName(), null, THIS, null);
        String codecs = "([L" + CODEC + ";)V";
        MethodVisitor constructor = made.visitMethod(0, "<init>", codecs, null, null);
        constructor.visitVarInsn(Opcodes.ALOAD, 0);
        constructor.visitVarInsn(Opcodes.ALOAD, 1);
        constructor.visitMethodInsn(Opcodes.INVOKESPECIAL, THIS, "<init>", codecs, false);
        constructor.visitInsn(Opcodes.RETURN);
        constructor.visitMaxs(0, 0);
        write(made, Type.getInternalName(type), components);
        read(made, Type.getInternalName(type), components);
        made.visitEnd();
        return made.toByteArray();
    }

    private static void write(ClassWriter made, String type, RecordComponent[] components) {
        MethodVisitor code =
                made.visitMethod(Opcodes.ACC_PUBLIC, "write", "(L" + ENCODER + ";L" + OBJECT + ";)V", null, null);
        code.visitVarInsn(Opcodes.ALOAD, 2);
        code.visitTypeInsn(Opcodes.CHECKCAST, type);
        code.visitVarInsn(Opcodes.ASTORE, 3);
        for (int i = 0; i < components.length; i++) {
            Class<?> component = components[i].getType();
            String direct = direct(component);
            if (direct == null) {
                codec(code, i);
            }
            code.visitVarInsn(Opcodes.ALOAD, 1);
            code.visitVarInsn(Opcodes.ALOAD, 3);
            code.visitMethodInsn(
                    Opcodes.INVOKEVIRTUAL, type, components[i].getName(), "()" + Type.getDescriptor(component), false);
            if (direct == null) {
                new GeneratorAdapter(code, Opcodes.ACC_STATIC, "write", "()V").valueOf(Type.getType(component));
                code.visitMethodInsn(
                        Opcodes.INVOKEINTERFACE, CODEC, "write", "(L" + ENCODER + ";L" + OBJECT + ";)V", true);
            } else {
                code.visitMethodInsn(
                        Opcodes.INVOKEVIRTUAL, ENCODER, direct, "(" + Type.getDescriptor(component) + ")V", false);
            }
        }
        code.visitInsn(Opcodes.RETURN);
        code.visitMaxs(0, 0);
    }

    private static void read(ClassWriter made, String type, RecordComponent[] components) {
        MethodVisitor code =
                made.visitMethod(Opcodes.ACC_PUBLIC, "read", "(L" + DECODER + ";)L" + OBJECT + ";", null, new String[] {
                    Type.getInternalName(IOException.class)
                });
        code.visitTypeInsn(Opcodes.NEW, type);
        code.visitInsn(Opcodes.DUP);
        StringBuilder parameters = new StringBuilder();
        for (int i = 0; i < components.length; i++) {
            Class<?> component = components[i].getType();
            String direct = direct(component);
            parameters.append(Type.getDescriptor(component));
            if (direct == null) {
                codec(code, i);
                code.visitVarInsn(Opcodes.ALOAD, 1);
                code.visitMethodInsn(
                        Opcodes.INVOKEINTERFACE, CODEC, "read", "(L" + DECODER + ";)L" + OBJECT + ";", true);
                new GeneratorAdapter(code, Opcodes.ACC_STATIC, "read", "()V").unbox(Type.getType(component));
            } else {
                code.visitVarInsn(Opcodes.ALOAD, 1);
                code.visitMethodInsn(
                        Opcodes.INVOKEVIRTUAL, DECODER, direct, "()" + Type.getDescriptor(component), false);
            }
        }
        code.visitMethodInsn(Opcodes.INVOKESPECIAL, type, "<init>", "(" + parameters + ")V", false);
        code.visitInsn(Opcodes.ARETURN);
        code.visitMaxs(0, 0);
    }

    private static void codec(MethodVisitor code, int component) {
        code.visitVarInsn(Opcodes.ALOAD, 0);
        code.visitFieldInsn(Opcodes.GETFIELD, THIS, CODECS, "[L" + CODEC + ";");
        code.visitIntInsn(Opcodes.BIPUSH, component);
        code.visitInsn(Opcodes.AALOAD);
    }

    /** The method by which encoder and decoder take a component as it is; null if it needs a codec. */
    private static String direct(Class<?> component) {
        if (component == String.class) {
            return "text";
        } else if (component == long.class) {
            return "i64";
        } else if (component == int.class) {
            return "i32";
        } else if (component == double.class) {
            return "f64";
        }
        return component == boolean.class ? "bool" : null;
    }
}
