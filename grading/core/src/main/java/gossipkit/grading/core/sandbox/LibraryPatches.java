package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.submission.TestLibrary;
import gossipkit.grading.remote.testrunner.LibraryGuards;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Patches the sandbox's copies of JUnit, AssertJ and Mockito to ask {@link LibraryGuards} before they use reflection or
 * files for a learner's test. The libraries have no hook for that.
 */
final class LibraryPatches {

    private static final String PROVIDERS = "org.junit.jupiter.params.provider.";
    private static final String INTROSPECTION = "org.assertj.core.util.introspection.";

    private static final List<Patch> PATCHES = List.of(
            new Patch("org.junit.jupiter.api.Assertions", "assertTimeout.*", Duration.class, "timeout"),
            new Patch(
                    "org.junit.platform.commons.support.conversion.ConversionSupport",
                    "convert",
                    Class.class,
                    "conversion"),
            new Patch(PROVIDERS + "MethodArgumentsProvider", "validateFactoryMethod", Method.class, "source"),
            new Patch(PROVIDERS + "FieldArgumentsProvider", "validateField", Field.class, "source"),
            new Patch(
                    PROVIDERS + "CsvFileArgumentsProvider$DefaultInputStreamProvider", "open.*", String.class, "rows"),
            new Patch(INTROSPECTION + "FieldUtils", "readField", Field.class, "property"),
            new Patch(INTROSPECTION + "Introspection", "getPropertyGetter", Method.class, "property"),
            new Patch(INTROSPECTION + "MethodSupport", "invokeMethod", Method.class, "property"));

    private static final String MOCKITO = "org.mockito.internal.";
    private static final List<Patch> MOCKITO_PATCHES = List.of(
            new Patch(MOCKITO + "util.MockCreationValidator", "validateType", Class.class, "mocked"),
            new Patch(MOCKITO + "creation.MockSettingsImpl", "extraInterfaces", Class[].class, "allMocked"),
            new Patch(MOCKITO + "creation.instance.ConstructorInstantiator", "newInstance", Class.class, "constructed"),
            new Patch(MOCKITO + "configuration.injection.MockInjectionStrategy", "process", Field.class, "injected"));

    /**
     * @param methods a pattern for the names of methods
     * @param guarded the type of their parameter, or else of their result, that goes through the guard
     * @param guard the name of a method of {@link LibraryGuards}
     */
    private record Patch(String className, String methods, Class<?> guarded, String guard) {}

    private LibraryPatches() {}

    /** Patches the jar copies in the folder. Throws {@link GraderFault} rather than leave a method unguarded. */
    static void applyIn(Path folder) throws IOException {
        boolean hasAssertj = TestLibrary.OF_LEARNERS.contains(TestLibrary.ASSERTJ);
        Map<Path, List<Patch>> byJar = PATCHES.stream()
                .filter(patch -> hasAssertj || !patch.className().startsWith(INTROSPECTION))
                .collect(Collectors.groupingBy(LibraryPatches::jarOf, LinkedHashMap::new, Collectors.toList()));
        for (Map.Entry<Path, List<Patch>> ofJar : byJar.entrySet()) {
            try (FileSystem jar = FileSystems.newFileSystem(folder.resolve(ofJar.getKey()))) {
                for (Patch patch : ofJar.getValue()) {
                    Path file = jar.getPath(patch.className().replace('.', '/') + ".class");
                    Files.write(file, ClassFiles.edited(Files.readAllBytes(file), type -> apply(patch, type)));
                }
            }
        }
    }

    static void applyToMockito(Map<String, byte[]> entries) {
        for (Patch patch : MOCKITO_PATCHES) {
            entries.compute(
                    patch.className().replace('.', '/') + ".class",
                    (path, bytes) -> ClassFiles.edited(
                            Optional.ofNullable(bytes).orElseThrow(() -> unknownVersion(patch)),
                            type -> apply(patch, type)));
        }
    }

    private static Path jarOf(Patch patch) {
        try {
            return CodeSources.of(Class.forName(patch.className(), false, LibraryPatches.class.getClassLoader()))
                    .getFileName();
        } catch (ClassNotFoundException e) {
            throw unknownVersion(patch);
        }
    }

    private static void apply(Patch patch, ClassNode type) {
        boolean found = false;
        for (MethodNode method : type.methods) {
            if (method.name.matches(patch.methods())) {
                found |= guardParameter(method, patch) || guardResult(method, patch);
            }
        }
        if (!found) {
            throw unknownVersion(patch);
        }
    }

    private static boolean guardParameter(MethodNode method, Patch patch) {
        int slot = (method.access & Opcodes.ACC_STATIC) == 0 ? 1 : 0;
        for (Type parameter : Type.getArgumentTypes(method.desc)) {
            if (parameter.equals(Type.getType(patch.guarded()))) {
                InsnList code = callOfGuard(patch);
                code.insert(new VarInsnNode(Opcodes.ALOAD, slot));
                code.add(new VarInsnNode(Opcodes.ASTORE, slot));
                method.instructions.insert(code);
                return true;
            }
            slot += parameter.getSize();
        }
        return false;
    }

    private static boolean guardResult(MethodNode method, Patch patch) {
        if (!Type.getReturnType(method.desc).equals(Type.getType(patch.guarded()))) {
            return false;
        }
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction.getOpcode() == Opcodes.ARETURN) {
                method.instructions.insertBefore(instruction, callOfGuard(patch));
            }
        }
        return true;
    }

    private static InsnList callOfGuard(Patch patch) {
        Method guard = Stream.of(LibraryGuards.class.getMethods())
                .filter(method -> method.getName().equals(patch.guard()))
                .findFirst()
                .orElseThrow();
        InsnList code = new InsnList();
        code.add(new MethodInsnNode(
                Opcodes.INVOKESTATIC,
                Type.getInternalName(LibraryGuards.class),
                guard.getName(),
                Type.getMethodDescriptor(guard)));
        code.add(new TypeInsnNode(Opcodes.CHECKCAST, Type.getInternalName(patch.guarded())));
        return code;
    }

    private static GraderFault unknownVersion(Patch patch) {
        return new GraderFault("this version of a test library has no " + patch.className() + "." + patch.methods()
                + ": use the versions of the kit's pom.xml");
    }
}
