package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.linking.JdkSimulation;
import gossipkit.grading.remote.files.CheckFiles;
import gossipkit.grading.remote.files.PathCalls;
import java.io.File;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.MethodNode;

/** Redirects the JUnit features that choose files themselves, such as temporary folders, to {@link CheckFiles}. */
public final class JunitFileRedirect {

    /** Tests that name this class get a redirected copy of it. */
    public static final String FOLDER_RULE = "org.junit.rules.TemporaryFolder";

    private static final Set<Type> FILE_TYPES = Set.of(Type.getType(File.class), Type.getType(Path.class));

    private JunitFileRedirect() {}

    /** Changes the class files of tests that use {@link JdkSimulation#FILES}. */
    public static void redirectIn(Map<String, byte[]> tests) {
        tests.replaceAll((name, bytes) -> ClassFiles.edited(
                bytes,
                type -> type.methods.stream()
                        .filter(method -> method.visibleAnnotations != null && method.instructions.size() > 0)
                        .forEach(method -> {
                            redirectFileParameters(method);
                            method.visibleAnnotations.forEach(JunitFileRedirect::readAsResources);
                        })));
        if (SimulatedEffects.mention(tests, FOLDER_RULE)) {
            for (String name : List.of(FOLDER_RULE, FOLDER_RULE + "$Builder")) {
                tests.put(
                        name, JdkSimulation.FILES.in(ClassFiles.read(JunitFileRedirect.class.getClassLoader(), name)));
            }
        }
    }

    /** Makes the method begin by passing each File and Path parameter through {@code PathCalls.adopted}. */
    private static void redirectFileParameters(MethodNode method) {
        MethodNode code = new MethodNode();
        int slot = Modifier.isStatic(method.access) ? 0 : 1;
        for (Type parameter : Type.getArgumentTypes(method.desc)) {
            if (FILE_TYPES.contains(parameter)) {
                code.visitVarInsn(Opcodes.ALOAD, slot);
                code.visitMethodInsn(
                        Opcodes.INVOKESTATIC,
                        Type.getInternalName(PathCalls.class),
                        "adopted",
                        "(Ljava/lang/Object;)Ljava/lang/Object;",
                        false);
                code.visitTypeInsn(Opcodes.CHECKCAST, parameter.getInternalName());
                code.visitVarInsn(Opcodes.ASTORE, slot);
            }
            slot += parameter.getSize();
        }
        method.instructions.insert(code.instructions);
    }

    /** Makes {@code @CsvFileSource(files = ...)} read its files as resources, from the project's data folder. */
    private static void readAsResources(AnnotationNode source) {
        int key =
                source.desc.endsWith("/CsvFileSource;") && source.values != null ? source.values.indexOf("files") : -1;
        if (key >= 0 && !source.values.contains("resources")) {
            List<?> files = (List<?>) source.values.get(key + 1);
            source.values.set(key, "resources");
            source.values.set(
                    key + 1,
                    files.stream()
                            .map(file -> "/../" + CheckFiles.PROJECT + "/" + file)
                            .toList());
        }
    }
}
