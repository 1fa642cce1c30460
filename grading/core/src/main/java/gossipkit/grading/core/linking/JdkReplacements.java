package gossipkit.grading.core.linking;

import gossipkit.grading.remote.host.Replaces;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Finds the static methods that {@link Replaces} marks as simulating JDK methods or fields, and emits their calls. */
final class JdkReplacements {

    /** An {@code Object} parameter matches these types, so that one method can replace several overloads. */
    private static final Set<String> PASSED_AS_OBJECT =
            Set.of("java.lang.String", "java.io.File", "java.nio.charset.Charset");

    private final Map<String, List<Method>> byJdkName = new HashMap<>();

    JdkReplacements(List<Class<?>> classes) {
        classes.stream().flatMap(type -> Stream.of(type.getMethods())).forEach(this::add);
    }

    private void add(Method method) {
        for (Replaces replaces : method.getAnnotationsByType(Replaces.class)) {
            for (String jdkName : replaces.value()) {
                byJdkName.computeIfAbsent(jdkName, first -> new ArrayList<>()).add(method);
            }
        }
    }

    Optional<Method> find(String owner, String name, String descriptor, boolean hasReceiver) {
        return byJdkName.getOrDefault(owner + "." + name, List.of()).stream()
                .filter(method -> fits(method, Type.getArgumentTypes(descriptor), hasReceiver ? 1 : 0))
                .findFirst();
    }

    private static boolean fits(Method method, Type[] arguments, int receivers) {
        Class<?>[] parameters = method.getParameterTypes();
        return parameters.length == receivers + arguments.length
                && IntStream.range(0, arguments.length).allMatch(i -> fits(parameters[receivers + i], arguments[i]));
    }

    private static boolean fits(Class<?> parameter, Type argument) {
        return Type.getType(parameter).equals(argument)
                || parameter == Object.class && PASSED_AS_OBJECT.contains(argument.getClassName());
    }

    static Consumer<MethodVisitor> call(Method method) {
        int opcode = Modifier.isStatic(method.getModifiers()) ? Opcodes.INVOKESTATIC : Opcodes.INVOKEVIRTUAL;
        String owner = Type.getInternalName(method.getDeclaringClass());
        return code -> code.visitMethodInsn(opcode, owner, method.getName(), Type.getMethodDescriptor(method), false);
    }

    /** Emits a call of the method, and passes its result to a constructor of {@code owner}. */
    static Consumer<MethodVisitor> construct(String owner, Method method) {
        Class<?> result = method.getReturnType();
        return call(method).andThen(code -> {
            String parameters = result.isRecord() ? unpackRecord(result, code) : result.descriptorString();
            code.visitMethodInsn(Opcodes.INVOKESPECIAL, owner, "<init>", "(" + parameters + ")V", false);
        });
    }

    /** Replaces the record on the stack with its components, and returns their descriptors. */
    private static String unpackRecord(Class<?> type, MethodVisitor code) {
        StringBuilder descriptors = new StringBuilder();
        for (RecordComponent component : type.getRecordComponents()) {
            code.visitInsn(Opcodes.DUP);
            call(component.getAccessor()).accept(code);
            code.visitInsn(Opcodes.SWAP);
            descriptors.append(component.getType().descriptorString());
        }
        code.visitInsn(Opcodes.POP);
        return descriptors.toString();
    }
}
