package gossipkit.grading.core.linking;

import gossipkit.grading.remote.files.FileStreams;
import gossipkit.grading.remote.files.MemoryFile;
import gossipkit.grading.remote.files.MemoryTempDir;
import gossipkit.grading.remote.files.PathCalls;
import gossipkit.grading.remote.files.ResourceCalls;
import gossipkit.grading.remote.files.SeekableFile;
import gossipkit.grading.remote.host.CallRewriter;
import gossipkit.grading.remote.testrunner.ImportedJdk;
import gossipkit.grading.remote.testrunner.RepeatableJdk;
import gossipkit.grading.remote.testrunner.StandardStreams;
import gossipkit.tests.purity.Gate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;

/**
 * Rewrites bytecode to use repeatable simulations of the clock, randomness, input and files. Each constant is one set
 * of simulations. The gate runs afterwards, and blocks any real call that was missed here.
 */
public enum JdkSimulation {

    /** The clock, and random numbers without a seed. */
    CLOCK(RepeatableJdk.class),

    /** Also standard input, and the rest of {@link ImportedJdk}. */
    INPUT(RepeatableJdk.class, ImportedJdk.class),

    /** As {@link #INPUT}, and a learner's test may replace the standard streams. */
    STREAMS(RepeatableJdk.class, ImportedJdk.class, StandardStreams.class),
    /** As {@link #INPUT}, with files and resources. */
    FILES(RepeatableJdk.class, ImportedJdk.class, PathCalls.class, FileStreams.class, ResourceCalls.class);

    private static final String CLOCK_TYPE = "Ljava/time/Clock;";
    private static final String STRING = "Ljava/lang/String;";

    private static final Map<String, String> RANDOM_TYPES = Map.of(
            "java/util/concurrent/ThreadLocalRandom",
            "java/util/Random",
            "java/security/SecureRandom",
            "java/util/Random");

    private static final Map<String, String> FILE_TYPES = Map.of(
            "java/io/FileInputStream", Type.getInternalName(FileStreams.Input.class),
            "java/io/FileOutputStream", Type.getInternalName(FileStreams.Output.class),
            "java/io/FileReader", Type.getInternalName(FileStreams.TextInput.class),
            "java/io/FileWriter", Type.getInternalName(FileStreams.TextOutput.class),
            "java/io/RandomAccessFile", Type.getInternalName(SeekableFile.class),
            "org/junit/jupiter/api/io/TempDir", Type.getInternalName(MemoryTempDir.class));

    private final List<Class<?>> simulations;
    private final JdkReplacements replacements;

    JdkSimulation(Class<?>... simulations) {
        this.simulations = List.of(simulations);
        this.replacements = new JdkReplacements(this.simulations);
    }

    /** The names of the kit's classes that rewritten code uses, which the gate must allow. */
    public List<String> types() {
        Stream<Class<?>> fileTypes =
                this == FILES ? Stream.of(MemoryFile.class, SeekableFile.class, MemoryTempDir.class) : Stream.empty();
        return Stream.concat(simulations.stream(), fileTypes)
                .map(Class::getName)
                .toList();
    }

    /** Extends the gate to allow the JDK types that these simulations need. */
    public Gate allowedBy(Gate gate) {
        return switch (this) {
            case CLOCK -> gate;
            case INPUT, STREAMS -> gate.withValueClasses();
            case FILES -> gate.withValueClasses().withFiles();
        };
    }

    /** Returns the class file with the simulations in it. */
    public byte[] in(byte[] classFile) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        ClassVisitor calls = new Calls(this == FILES ? renaming(FILE_TYPES, writer) : writer);
        new ClassReader(classFile).accept(renaming(RANDOM_TYPES, calls), 0);
        return writer.toByteArray();
    }

    private static ClassVisitor renaming(Map<String, String> types, ClassVisitor next) {
        return new ClassRemapper(next, new SimpleRemapper(Opcodes.ASM9, types));
    }

    /** Calls the overload of java.time's {@code now} that takes a clock. {@code type} is the original descriptor. */
    private static void callWithClock(MethodVisitor code, String owner, String type) {
        int result = type.indexOf(')') + 1;
        String jdk = Type.getInternalName(RepeatableJdk.class);
        code.visitMethodInsn(Opcodes.INVOKESTATIC, jdk, "clock", type.substring(0, result) + CLOCK_TYPE, false);
        code.visitMethodInsn(
                Opcodes.INVOKESTATIC, owner, "now", "(" + CLOCK_TYPE + ")" + type.substring(result), false);
    }

    /** Keeps the call of {@code getProperty}, because a test sees different properties than a submission. */
    private static void readProperty(MethodVisitor code, String type) {
        code.visitInsn(Opcodes.DUP);
        code.visitMethodInsn(Opcodes.INVOKESTATIC, "java/lang/System", "getProperty", type, false);
        String calls = Type.getInternalName(ImportedJdk.class);
        code.visitMethodInsn(Opcodes.INVOKESTATIC, calls, "property", "(" + STRING + STRING + ")" + STRING, false);
    }

    private final class Calls extends CallRewriter {

        Calls(ClassVisitor next) {
            super(next, JdkSimulation.this + "-");
        }

        @Override
        protected Optional<Consumer<MethodVisitor>> replacement(
                int opcode, String owner, String name, String type, boolean ofInterface) {
            if (name.equals("<init>")) {
                return replacements
                        .find(owner, name, type, false)
                        .map(method -> JdkReplacements.construct(subclassOf(owner), method));
            } else if (opcode == Opcodes.INVOKESPECIAL) {
                // In place of super.method(), a static method would call the override again.
                return Optional.empty();
            } else if (owner.startsWith("java/time/") && name.equals("now") && !type.contains(CLOCK_TYPE)) {
                return Optional.of(code -> callWithClock(code, owner, type));
            } else if (JdkSimulation.this == FILES
                    && (owner + "." + name + type).startsWith("java/lang/System.getProperty(" + STRING + ")")) {
                return Optional.of(code -> readProperty(code, type));
            }
            return replacements
                    .find(owner, name, type, opcode != Opcodes.INVOKESTATIC)
                    .map(JdkReplacements::call);
        }

        @Override
        protected Optional<Consumer<MethodVisitor>> fieldReplacement(String owner, String name, String type) {
            return replacements.find(owner, name, "()" + type, false).map(JdkReplacements::call);
        }

        @Override
        protected String subclassOf(String type) {
            return JdkSimulation.this == FILES && "java/io/File".equals(type)
                    ? Type.getInternalName(MemoryFile.class)
                    : type;
        }
    }
}
