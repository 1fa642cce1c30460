package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.OwnTestsCompiler;
import gossipkit.grading.core.submission.TestLibraries;
import gossipkit.grading.remote.client.RemoteObject;
import gossipkit.grading.remote.testrunner.SeedHook;
import gossipkit.sim.Simulation;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import net.jqwik.api.lifecycle.LifecycleHook;

/** All that a process with somebody's tests in it gets to see: libraries, the vocabulary, the simulator, the host. */
final class TestHostJars {

    private static final String KIT = "kit.jar";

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
                // As a stream, so that the copy can be changed even if the original is read-only.
                try (InputStream bytes = Files.newInputStream(library)) {
                    Files.copy(bytes, folder.resolve(library.getFileName()));
                }
            }
            LibraryPatches.applyIn(folder);
        } catch (IOException e) {
            throw new GraderFault("the host of tests cannot be prepared: " + e.getMessage(), e);
        }
    }

    private static void writeKit(Path file) throws IOException {
        try (OutputStream bytes = Files.newOutputStream(file);
                JarOutputStream jar = new JarOutputStream(bytes)) {
            HostJar.addHost(jar);
            HostJar.add(jar, Simulation.class);
            HostJar.add(jar, RemoteObject.class);
            HostJar.add(jar, SeedHook.class);
            for (Lab lab : Labs.all()) {
                HostJar.add(jar, OwnTestsCompiler.classUnderTest(lab), StandInClass.of(lab));
            }
            jar.putNextEntry(new ZipEntry("META-INF/services/" + LifecycleHook.class.getName()));
            jar.write(SeedHook.class.getName().getBytes(StandardCharsets.UTF_8));
            jar.closeEntry();
        }
    }
}
