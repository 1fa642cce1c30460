package gossipkit.grading.core.linking;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.remote.testrunner.LinkedClasses;
import gossipkit.grading.remote.testrunner.TestLoader;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Lets tests call a method or constructor that a submission declares with other types than the reference, such as
 * {@code Collection} for {@code List}, or {@code long} for {@code int}. It adds the missing one, which converts and calls.
 */
final class Bridges {
    private static final List<Class<?>> NUMBERS =
            List.of(byte.class, short.class, int.class, long.class, float.class, double.class);

    private final Map<String, byte[]> classes;
    private final ClassLoader loader;

    private Bridges(Map<String, byte[]> classes) {
        this.classes = classes;
        this.loader = new TestLoader(Map.copyOf(classes), LinkedClasses.NONE, Optional.empty());
    }

    /** Changes the classes of the submission. Nothing of them runs. */
    static void addTo(Map<String, byte[]> classes, Map<String, byte[]> stubs, Collection<byte[]> tests) {
        Bridges bridges = new Bridges(classes);
        stubs.forEach((name, bytes) -> {
            ClassNode stub = ClassFiles.parse(bytes);
            Set<String> declared = signatures(ClassFiles.parse(classes.getOrDefault(name, bytes)));
            stub.methods.stream()
                    .filter(wanted -> !declared.contains(wanted.name + wanted.desc) && isCalled(wanted, tests))
                    .forEach(wanted -> bridges.add(name, wanted, signatures(stub)));
        });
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

    private void add(String className, MethodNode wanted, Set<String> ofStub) {
        try {
            MethodType type = MethodType.fromMethodDescriptorString(wanted.desc, loader);
            List<Executable> named = members(loader.loadClass(className))
                    .filter(one -> describe(one).getName().equals(wanted.name))
                    .toList();
            if (named.stream()
                    .noneMatch(inherited -> describe(inherited).getDescriptor().equals(wanted.desc))) {
                named.stream()
                        .filter(one -> Modifier.isStatic(one.getModifiers()) == Modifier.isStatic(wanted.access))
                        .filter(one -> !Modifier.isPrivate(one.getModifiers())
                                && fits(type, one, ofStub.contains(describe(one).toString())))
                        .min(Comparator.comparing(Executable::toString))
                        .ifPresent(target -> classes.put(
                                className,
                                ClassFiles.edited(
                                        classes.get(className), owner -> write(owner, wanted, describe(target)))));
            }
        } catch (ClassNotFoundException | TypeNotPresentException | LinkageError missingClass) {
            // No bridge can help. The tests that need the class fail, and name it.
        }
    }

    private static Stream<Executable> members(Class<?> type) {
        Stream<Executable[]> declared = Stream.<Class<?>>iterate(
                        type, one -> one != null && one.getClassLoader() instanceof TestLoader, Class::getSuperclass)
                .map(Class::getDeclaredMethods);
        return Stream.concat(Stream.of(type.getDeclaredConstructors(), type.getMethods()), declared)
                .flatMap(Stream::of);
    }

    private static Method describe(Executable member) {
        return member instanceof Constructor<?> constructor
                ? Method.getMethod(constructor)
                : Method.getMethod((java.lang.reflect.Method) member);
    }

    /** Only the submission's own code is a target: the gate has not seen a call of an inherited method of the JDK. */
    private static boolean fits(MethodType wanted, Executable found, boolean isOtherOverload) {
        Class<?>[] parameters = found.getParameterTypes();
        Class<?> result = found instanceof java.lang.reflect.Method method ? method.getReturnType() : void.class;
        return !isOtherOverload
                && found.getDeclaringClass().getClassLoader() instanceof TestLoader
                && parameters.length == wanted.parameterCount()
                && IntStream.range(0, parameters.length).allMatch(i -> converts(wanted.parameterType(i), parameters[i]))
                && (wanted.returnType() == void.class || result != void.class && converts(result, wanted.returnType()));
    }

    /** By widening, boxing, unboxing or a cast: none of them changes a value. */
    private static boolean converts(Class<?> from, Class<?> to) {
        MethodType boxed = MethodType.methodType(to, from).wrap();
        return boxed.returnType().isAssignableFrom(boxed.parameterType(0))
                || from.isAssignableFrom(to)
                || NUMBERS.contains(from) && NUMBERS.indexOf(from) < NUMBERS.indexOf(to);
    }

    private static void write(ClassNode owner, MethodNode wanted, Method target) {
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
