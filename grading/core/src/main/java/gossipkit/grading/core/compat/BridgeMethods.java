package gossipkit.grading.core.compat;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.imported.DeclarationStubs;
import gossipkit.grading.remote.testrunner.LinkedClasses;
import gossipkit.grading.remote.testrunner.TestLoader;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Adds bridge methods to a submission, so that tests compiled against the reference can call it although its types
 * differ, such as {@code Collection} for {@code List}. A stub here is a reference class without code.
 */
final class BridgeMethods {
    private static final List<Class<?>> WIDENING_ORDER =
            List.of(byte.class, short.class, int.class, long.class, float.class, double.class);

    private final ClassLoader loader;

    BridgeMethods(Map<String, byte[]> classes) {
        // The grader loads none of the submission's code, only its declarations.
        Map<String, byte[]> declarations = new HashMap<>(classes);
        declarations.replaceAll((name, bytes) -> withoutCode(bytes));
        this.loader = new TestLoader(declarations, LinkedClasses.NONE, Optional.empty());
    }

    /** Removes the methods that the submission lacks, or a test could accept a linkage error as its exception. */
    void removeMissing(ClassNode stub) {
        stub.methods = stub.methods.stream()
                .filter(wanted -> target(stub, wanted).isPresent())
                .toList();
    }

    /** Returns the submission's class file, with a bridge for each missing method of the stub that the tests call. */
    byte[] addTo(byte[] classFile, ClassNode stub, Collection<byte[]> tests) {
        return ClassFiles.edited(
                classFile,
                owner -> stub.methods.stream()
                        .filter(wanted ->
                                !signatures(owner).contains(wanted.name + wanted.desc) && isCalled(wanted, tests))
                        .forEach(wanted -> target(stub, wanted)
                                .filter(target -> !target.getDescriptor().equals(wanted.desc))
                                .ifPresent(target -> writeBridge(owner, wanted, target))));
    }

    private static byte[] withoutCode(byte[] classFile) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, ClassReader.SKIP_CODE);
        type.methods.forEach(DeclarationStubs::addEmptyBody);
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        return writer.toByteArray();
    }

    private static Set<String> signatures(ClassNode type) {
        return type.methods.stream().map(method -> method.name + method.desc).collect(Collectors.toSet());
    }

    /** A test that looks for a method by reflection has no descriptor of it, and must not find a bridge. */
    private static boolean isCalled(MethodNode method, Collection<byte[]> tests) {
        return tests.stream()
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .anyMatch(test -> test.contains(method.name) && test.contains(method.desc));
    }

    /** The submission's method with the same types, or else with types that convert. */
    private Optional<Method> target(ClassNode stub, MethodNode wanted) {
        try {
            MethodType type = MethodType.fromMethodDescriptorString(wanted.desc, loader);
            List<Executable> named = executablesOf(loader.loadClass(stub.name.replace('/', '.')))
                    .filter(one -> asAsmMethod(one).getName().equals(wanted.name))
                    .filter(one -> Modifier.isStatic(one.getModifiers()) == Modifier.isStatic(wanted.access))
                    .filter(one -> !Modifier.isPrivate(one.getModifiers()))
                    .sorted(Comparator.comparing(Executable::toString))
                    .toList();
            Stream<Executable> same = named.stream()
                    .filter(one -> asAsmMethod(one).getDescriptor().equals(wanted.desc));
            Stream<Executable> converting = named.stream()
                    .filter(one -> fits(
                            type,
                            one,
                            signatures(stub).contains(asAsmMethod(one).toString())));
            return Stream.concat(same, converting).findFirst().map(BridgeMethods::asAsmMethod);
        } catch (ClassNotFoundException | TypeNotPresentException | LinkageError missingClass) {
            // No bridge can help. The tests that need the class fail, and name it.
            return Optional.empty();
        }
    }

    private static Stream<Executable> executablesOf(Class<?> type) {
        Stream<Executable[]> declared = Stream.<Class<?>>iterate(
                        type, one -> one != null && one.getClassLoader() instanceof TestLoader, Class::getSuperclass)
                .map(Class::getDeclaredMethods);
        return Stream.concat(Stream.of(type.getDeclaredConstructors(), type.getMethods()), declared)
                .flatMap(Stream::of);
    }

    private static Method asAsmMethod(Executable member) {
        return member instanceof Constructor<?> constructor
                ? Method.getMethod(constructor)
                : Method.getMethod((java.lang.reflect.Method) member);
    }

    /** Only the submission's own code is a target: a bridge to an inherited JDK method would bypass the gate. */
    private static boolean fits(MethodType wanted, Executable found, boolean isOtherMethodOfStub) {
        Class<?>[] parameters = found.getParameterTypes();
        Class<?> result = found instanceof java.lang.reflect.Method method ? method.getReturnType() : void.class;
        return !isOtherMethodOfStub
                && found.getDeclaringClass().getClassLoader() instanceof TestLoader
                && parameters.length == wanted.parameterCount()
                && IntStream.range(0, parameters.length).allMatch(i -> converts(wanted.parameterType(i), parameters[i]))
                && (wanted.returnType() == void.class || result != void.class && converts(result, wanted.returnType()));
    }

    /** Whether widening, boxing, unboxing or a cast converts the type. None of these changes a value. */
    private static boolean converts(Class<?> from, Class<?> to) {
        MethodType boxed = MethodType.methodType(to, from).wrap();
        return boxed.returnType().isAssignableFrom(boxed.parameterType(0))
                || from.isAssignableFrom(to)
                || WIDENING_ORDER.contains(from) && WIDENING_ORDER.indexOf(from) < WIDENING_ORDER.indexOf(to);
    }

    private static void writeBridge(ClassNode owner, MethodNode wanted, Method target) {
        int access = wanted.access & Opcodes.ACC_STATIC | Opcodes.ACC_PUBLIC | Opcodes.ACC_SYNTHETIC;
        GeneratorAdapter code = new GeneratorAdapter(access, new Method(wanted.name, wanted.desc), null, null, owner);
        boolean isInterface = Modifier.isInterface(owner.access);
        int opcode = isInterface ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL;
        if (Modifier.isStatic(access)) {
            opcode = Opcodes.INVOKESTATIC;
        } else {
            code.loadThis();
        }
        for (int i = 0; i < code.getArgumentTypes().length; i++) {
            code.loadArg(i);
            convert(code, code.getArgumentTypes()[i], target.getArgumentTypes()[i]);
        }
        code.visitMethodInsn(
                wanted.name.equals("<init>") ? Opcodes.INVOKESPECIAL : opcode,
                owner.name,
                wanted.name,
                target.getDescriptor(),
                isInterface);
        if (code.getReturnType().getSort() != Type.VOID) {
            convert(code, target.getReturnType(), code.getReturnType());
        }
        code.returnValue();
        code.endMethod();
    }

    private static void convert(GeneratorAdapter code, Type from, Type to) {
        code.valueOf(from);
        code.unbox(to);
    }
}
