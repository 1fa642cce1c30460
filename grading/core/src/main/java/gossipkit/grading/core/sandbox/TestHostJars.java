package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.submission.OwnTestsCompiler;
import gossipkit.grading.core.submission.TestLibraries;
import gossipkit.grading.remote.client.RemoteObject;
import gossipkit.grading.remote.testrunner.SeedHook;
import gossipkit.grading.remote.testrunner.StandIn;
import gossipkit.sim.Simulation;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import net.jqwik.api.lifecycle.LifecycleHook;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** All that a process with somebody's tests in it gets to see: libraries, the vocabulary, the simulator, the host. */
final class TestHostJars {

    /** The jar with the kit's own classes; a host of implementations needs no other. */
    static final String KIT = "kit.jar";

    private TestHostJars() {}

    /**
     * Writes them.
     *
     * @param folder an empty one
     * @throws GraderFault if they cannot be written
     */
    static void write(Path folder) {
        try {
            writeKit(folder.resolve(KIT));
            for (Path library : TestLibraries.toRunWith()) {
                Files.copy(library, folder.resolve(library.getFileName()));
            }
        } catch (IOException e) {
            throw new GraderFault("the host of tests cannot be prepared: " + e.getMessage(), e);
        }
    }

    /** Extends the stand-in and adds nothing but the name: no class of that name may be in the kit's own sources. */
    private static byte[] classUnderTest() {
        String standIn = Type.getInternalName(StandIn.class);
        String constructor = Type.getConstructorDescriptor(StandIn.class.getConstructors()[0]);
        int slots = 1 + Type.getArgumentTypes(constructor).length;
        ClassWriter type = new ClassWriter(0);
        type.visit(
                Opcodes.V17,
                Opcodes.ACC_PUBLIC | Opcodes.ACC_FINAL | Opcodes.ACC_SUPER,
                OwnTestsCompiler.UNDER_TEST.replace('.', '/'),
                null,
                standIn,
                null);
        MethodVisitor code = type.visitMethod(Opcodes.ACC_PUBLIC, "<init>", constructor, null, null);
        code.visitCode();
        for (int slot = 0; slot < slots; slot++) {
            code.visitVarInsn(Opcodes.ALOAD, slot);
        }
        code.visitMethodInsn(Opcodes.INVOKESPECIAL, standIn, "<init>", constructor, false);
        code.visitInsn(Opcodes.RETURN);
        code.visitMaxs(slots, slots);
        code.visitEnd();
        type.visitEnd();
        return type.toByteArray();
    }

    private static void writeKit(Path file) throws IOException {
        try (OutputStream bytes = Files.newOutputStream(file);
                JarOutputStream jar = new JarOutputStream(bytes)) {
            HostJar.addHost(jar);
            HostJar.add(jar, Simulation.class);
            HostJar.add(jar, RemoteObject.class);
            HostJar.add(jar, SeedHook.class);
            HostJar.add(jar, OwnTestsCompiler.UNDER_TEST, classUnderTest());
            jar.putNextEntry(new ZipEntry("META-INF/services/" + LifecycleHook.class.getName()));
            jar.write(SeedHook.class.getName().getBytes(StandardCharsets.UTF_8));
            jar.closeEntry();
        }
    }
}
