package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.compiler.OwnTestsCompiler;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.remote.testrunner.StandIn;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;

/** Generates the class that a learner's tests call: a {@link StandIn} with the lab's constructor and interface. */
final class StandInClass {

    private static final Type STAND_IN = Type.getType(StandIn.class);

    private StandInClass() {}

    static byte[] of(Lab lab) {
        Part part = lab.exercise();

        ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.visit(
                Opcodes.V17,
                Opcodes.ACC_PUBLIC | Opcodes.ACC_FINAL | Opcodes.ACC_SUPER,
                OwnTestsCompiler.classUnderTest(lab).replace('.', '/'),
                null,
                STAND_IN.getInternalName(),
                new String[] {Type.getInternalName(part.type())});
        addConstructor(type, part);
        part.contract().operations().stream()
                .map(operation -> Method.getMethod(operation.method()))
                .distinct()
                .forEach(method -> addMethod(type, Type.getType(part.type()), method));
        type.visitEnd();
        return type.toByteArray();
    }

    private static void addConstructor(ClassWriter type, Part part) {
        Type[] parameters = part.constructor().stream().map(Type::getType).toArray(Type[]::new);
        GeneratorAdapter code = beginMethodWithThis(type, new Method("<init>", Type.VOID_TYPE, parameters));
        code.loadArgArray();
        code.invokeConstructor(STAND_IN, Method.getMethod("void <init> (Object[])"));
        code.returnValue();
        code.endMethod();
    }

    private static void addMethod(ClassWriter type, Type labInterface, Method method) {
        GeneratorAdapter code = beginMethodWithThis(type, method);
        code.getField(STAND_IN, "member", Type.getType(Object.class));
        code.checkCast(labInterface);
        code.loadArgs();
        code.invokeInterface(labInterface, method);
        code.returnValue();
        code.endMethod();
    }

    private static GeneratorAdapter beginMethodWithThis(ClassWriter type, Method method) {
        GeneratorAdapter code = new GeneratorAdapter(Opcodes.ACC_PUBLIC, method, null, null, type);
        code.loadThis();
        return code;
    }
}
