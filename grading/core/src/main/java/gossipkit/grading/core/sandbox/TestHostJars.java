package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.TestLibrary;
import gossipkit.grading.remote.client.RemoteObject;
import gossipkit.grading.remote.files.CheckFiles;
import gossipkit.grading.remote.sequence.Sequence;
import gossipkit.grading.remote.testrunner.CheckRunner;
import gossipkit.grading.remote.testrunner.SeedHook;
import gossipkit.sim.Simulation;
import gossipkit.tests.Check;
import gossipkit.tests.FalseFirst;
import gossipkit.tests.story.Story;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import net.jqwik.api.lifecycle.LifecycleHook;
import net.jqwik.api.providers.ArbitraryProvider;

/** All that a process with somebody's tests in it gets to see: libraries, the vocabulary, the simulator, the host. */
public final class TestHostJars {

    private static final String OF_LAB = "lab-";
    private static final String KIT = "kit.jar";

    private TestHostJars() {}

    /** Writes the jars for learners' tests into an empty folder. */
    public static void write(Path folder) throws IOException {
        try (JarOutputStream jar = begin(folder, TestLibrary.ofLearners(Labs.all()), SeedHook.class)) {
            HostJar.add(jar, Simulation.class);
            for (Lab lab : Labs.all()) {
                SubmissionHosting.Kind.of(lab).addForOwnTests(lab, jar, folder);
                GuardedMockito.write(lab, folder);
            }
        }
        LibraryPatches.applyIn(folder);
    }

    /** Writes the jars and resources for the checks of an imported lab. These are trusted, so no library gets guards. */
    public static void write(Path folder, Lab lab) throws IOException {
        try (JarOutputStream jar = begin(folder, TestLibrary.of(lab), CheckRunner.JqwikHook.class)) {
            HostJar.add(jar, Check.class);
            HostJar.add(jar, Story.class);
            addService(jar, ArbitraryProvider.class, FalseFirst.class);
        }
        for (Path library : lab.project().allLibraries()) {
            Files.write(folder.resolve(OF_LAB + library.getFileName()), Files.readAllBytes(library));
        }
        MockitoAgent.prepare(folder);
        for (boolean hidden : List.of(false, true)) {
            CodeSources.write(
                    lab.project().checkFiles(hidden),
                    folder.resolve(resources(hidden)).getParent());
        }
    }

    /** The class path in such a folder. The kit's libraries come before the lab's, as in the grader's own process. */
    public static List<Path> in(Path folder) {
        return CourseFolder.entries(folder).stream()
                .filter(file -> file.toString().endsWith(".jar"))
                .sorted(Comparator.comparing(jar -> jar.getFileName().toString().startsWith(OF_LAB)))
                .toList();
    }

    /** The folder, beside the jars, with the resources of hidden or of visible checks. */
    public static String resources(boolean hidden) {
        return (hidden ? "all/" : "visible/") + CheckFiles.RESOURCES;
    }

    private static JarOutputStream begin(Path folder, List<TestLibrary> libraries, Class<?> hook) throws IOException {
        for (Path library : TestLibrary.jars(libraries)) {
            // Not Files.copy: the copy must be writable even if the original is read-only.
            Files.write(folder.resolve(library.getFileName()), Files.readAllBytes(library));
        }
        JarOutputStream jar = new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(folder.resolve(KIT))));
        HostJar.addHost(jar);
        HostJar.add(jar, RemoteObject.class);
        HostJar.add(jar, SeedHook.class);
        HostJar.add(jar, CheckFiles.class);
        HostJar.add(jar, Sequence.class);
        addService(jar, LifecycleHook.class, hook);
        return jar;
    }

    private static void addService(JarOutputStream jar, Class<?> service, Class<?> provider) throws IOException {
        jar.putNextEntry(new ZipEntry("META-INF/services/" + service.getName()));
        jar.write(provider.getName().getBytes(StandardCharsets.UTF_8));
    }
}
