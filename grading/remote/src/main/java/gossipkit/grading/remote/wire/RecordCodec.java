package gossipkit.grading.remote.wire;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.Map;
import java.util.function.Consumer;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;

/**
 * A record: its components, one after another. None of them is null, since no vocabulary allows it.
 *
 * <p>Each record gets a class that reads and writes it, as somebody would write it by hand. With reflection or method
 * handles a grade would cost a quarter more.
 */
abstract class RecordCodec implements Codec {

    private static final Type THIS = Type.getType(RecordCodec.class);
    private static final Type CODEC = Type.getType(Codec.class);
    private static final Type CODECS = Type.getType(Codec[].class);
    private static final Type ENCODER = Type.getType(Encoder.class);
    private static final Type DECODER = Type.getType(Decoder.class);
    private static final Method CONSTRUCTOR = new Method("<init>", "(" + CODECS + ")V");
    private static final Method WRITE = new Method("write", "(" + ENCODER + "Ljava/lang/Object;)V");
    private static final Method READ = new Method("read", "(" + DECODER + ")Ljava/lang/Object;");

    /** The methods by which encoder and decoder take a component as it is. Any other type needs a codec. */
    private static final Map<Class<?>, String> DIRECT = Map.of(
            String.class, "text", long.class, "i64", int.class, "i32", double.class, "f64", boolean.class, "bool");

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
        String parent = THIS.getInternalName();
        made.visit(Opcodes.V17, Opcodes.ACC_FINAL, parent + "Of" + type.getSimpleName(), null, parent, null);
        addMethod(made, CONSTRUCTOR, code -> {
            code.loadThis();
            code.loadArgs();
            code.invokeConstructor(THIS, CONSTRUCTOR);
        });
        addMethod(made, WRITE, code -> write(code, Type.getType(type), components));
        addMethod(made, READ, code -> read(code, Type.getType(type), components));
        return made.toByteArray();
    }

    private static void addMethod(ClassWriter made, Method method, Consumer<GeneratorAdapter> body) {
        GeneratorAdapter code = new GeneratorAdapter(Opcodes.ACC_PUBLIC, method, null, null, made);
        body.accept(code);
        code.returnValue();
        code.endMethod();
    }

    private static void write(GeneratorAdapter code, Type type, RecordComponent[] components) {
        code.loadArg(1);
        code.checkCast(type);
        code.storeArg(1);
        for (int i = 0; i < components.length; i++) {
            Type component = Type.getType(components[i].getType());
            String direct = DIRECT.get(components[i].getType());
            if (direct == null) {
                codec(code, i);
            }
            code.loadArgs();
            code.invokeVirtual(type, new Method(components[i].getName(), "()" + component));
            if (direct == null) {
                code.valueOf(component);
                code.invokeInterface(CODEC, WRITE);
            } else {
                code.invokeVirtual(ENCODER, new Method(direct, "(" + component + ")V"));
            }
        }
    }

    private static void read(GeneratorAdapter code, Type type, RecordComponent[] components) {
        code.newInstance(type);
        code.dup();
        Type[] parameters = new Type[components.length];
        for (int i = 0; i < components.length; i++) {
            parameters[i] = Type.getType(components[i].getType());
            String direct = DIRECT.get(components[i].getType());
            if (direct == null) {
                codec(code, i);
                code.loadArgs();
                code.invokeInterface(CODEC, READ);
                code.unbox(parameters[i]);
            } else {
                code.loadArgs();
                code.invokeVirtual(DECODER, new Method(direct, "()" + parameters[i]));
            }
        }
        code.invokeConstructor(type, new Method("<init>", Type.VOID_TYPE, parameters));
    }

    private static void codec(GeneratorAdapter code, int component) {
        code.loadThis();
        code.getField(THIS, "codecs", CODECS);
        code.push(component);
        code.arrayLoad(CODEC);
    }
}
