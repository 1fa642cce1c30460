package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.JavaOptions;
import gossipkit.grading.core.base.ShutdownHook;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.engine.CheckLoader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.remote.testrunner.RepeatableJdk;
import gossipkit.sim.Simulation;
import gossipkit.tests.Check;
import gossipkit.tests.SharedRuns;
import gossipkit.tests.Subject;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.jar.JarFile;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs PIT on one implementation. Maven's plugin cannot do this for variants: they all have the same class names, so
 * each needs a class path of its own.
 */
final class PitProcess {

    /** What decides the results. The profile {@code mutation} in {@code solution/pom.xml} has the same settings. */
    static final List<String> SETTINGS = List.of("--mutators=STRONGER", "--timeoutConst=8000");

    private static final String MAIN = "org.pitest.mutationtest.commandline.MutationCoverageReport";
    private static final String CLASSES = "classes";
    private static final String CHECKS = "checks";
    private static final String RESULTS = "mutations.xml";

    private final PitTarget target;
    private final List<CheckInfo> checks;
    private final Path folder;

    private PitProcess(PitTarget target, CheckCatalogue catalogue, Path folder) {
        this.target = target;
        this.checks = target.sources().hasBonus() ? catalogue.checks() : catalogue.base();
        this.folder = folder;
    }

    /**
     * @param log the file for what PIT prints
     * @param progress told each second for how many seconds PIT has run: PIT itself reports only whole classes
     * @throws GraderFault if PIT fails, as it does when the unchanged code does not pass the checks
     */
    static PitResults run(PitTarget target, CheckCatalogue catalogue, Path log, LongConsumer progress) {
        try (TemporaryFolder work = TemporaryFolder.create("pit")) {
            return new PitProcess(target, catalogue, work.path()).run(log, progress);
        } catch (IOException e) {
            throw new GraderFault("PIT cannot be run: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new GraderFault("interrupted", e);
        }
    }

    @SuppressWarnings("try")
    private PitResults run(Path log, LongConsumer progress) throws IOException, InterruptedException {
        compile();
        copyChecks();
        Files.createDirectories(log.getParent());
        ProcessBuilder builder = new ProcessBuilder(command());
        // PIT would split this option at its commas. The JVMs that it starts inherit the environment.
        builder.environment().put("JDK_JAVA_OPTIONS", "-D" + Subject.PROPERTY + "=" + subjectClasses());
        Process pit = builder.directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try (ShutdownHook hook = new ShutdownHook(() -> abandon(pit))) {
            for (long seconds = 1; !pit.waitFor(1, TimeUnit.SECONDS); seconds++) {
                progress.accept(seconds);
            }
        } finally {
            kill(pit);
        }
        if (pit.exitValue() != 0) {
            throw failure("see " + log);
        }
        // Without the full matrix the killer is whichever check happened to be the fastest.
        List<CheckInfo> named = target.isReference() ? checks : List.of();
        return PitXml.read(folder.resolve(RESULTS))
                .results(packageName(), target.sources().files(), named)
                .filter(results -> !results.mutations().isEmpty())
                .orElseThrow(() -> failure("its results do not fit the sources"));
    }

    private void compile() throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-g", "-parameters", "-proc:none", "--release", "17"));
        arguments.addAll(List.of(
                "-encoding",
                "UTF-8",
                "-cp",
                Stream.concat(Stream.of(CodeSources.of(Simulation.class)), ActiveCourse.vocabularies().stream())
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator))));
        arguments.addAll(List.of("-d", folder.resolve(CLASSES).toString()));
        for (Map.Entry<String, String> source : target.sources().files().entrySet()) {
            Path file = folder.resolve("src").resolve(source.getKey());
            Files.createDirectories(file.getParent());
            arguments.add(Files.writeString(file, source.getValue()).toString());
        }
        StringWriter messages = new StringWriter();
        PrintWriter out = new PrintWriter(messages);
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow(() -> failure("this Java has no compiler"));
        if (javac.run(out, out, arguments.toArray(String[]::new)) != 0) {
            throw failure(messages.toString());
        }
    }

    /** PIT finds no tests in a jar. */
    private void copyChecks() throws IOException {
        for (Path jar : Stream.concat(Stream.of(CodeSources.of(Check.class)), ActiveCourse.checks().stream())
                .toList()) {
            CodeSources.read(jar, root -> {
                for (Map.Entry<String, Path> file : CodeSources.filesIn(root).entrySet()) {
                    if (!file.getKey().startsWith("META-INF/")) {
                        Path copy = folder.resolve(CHECKS).resolve(file.getKey());
                        Files.createDirectories(copy.getParent());
                        Files.write(copy, forPit(file.getKey(), Files.readAllBytes(file.getValue())));
                    }
                }
            });
        }
    }

    /** The tests of an imported lab call the mutated class itself, in place of the stand-in. */
    private byte[] forPit(String path, byte[] content) {
        String name = target.lab().exercise().className();
        String tests = "gossipkit/tests/" + target.lab() + "/";
        return target.lab().isImported()
                        && path.startsWith(tests)
                        && path.endsWith(".class")
                        && !path.equals(tests + name + ".class")
                ? ClassFiles.renamed(
                        CheckLoader.repeatable(content),
                        Map.of(tests + name, packageName().replace('.', '/') + "/" + name))
                : content;
    }

    /** The mutated classes come first, because the kit may contain a starter of the same name. */
    private String classPath() throws IOException {
        Set<Path> places = new LinkedHashSet<>(List.of(
                folder.resolve(CLASSES),
                folder.resolve(CHECKS),
                CodeSources.of(Check.class),
                CodeSources.of(Simulation.class)));
        places.addAll(ActiveCourse.classes());
        places.addAll(List.of(CodeSources.of(CheckLoader.class), CodeSources.of(RepeatableJdk.class)));
        // PIT does not follow the manifest by which the kit's jar names its libraries.
        for (URL manifest : Collections.list(PitProcess.class.getClassLoader().getResources(JarFile.MANIFEST_NAME))) {
            if (manifest.openConnection() instanceof JarURLConnection jar) {
                places.add(Path.of(URI.create(jar.getJarFileURL().toString())));
            }
        }
        return places.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private List<String> command() throws IOException {
        List<String> command = ThisJava.command();
        command.addAll(List.of("-cp", classPath(), MAIN, "--reportDir=.", "--sourceDirs=src", "--outputFormats=XML"));
        command.addAll(SETTINGS);
        command.add("--mutableCodePaths=" + folder.resolve(CLASSES));
        command.add("--targetClasses=" + packageName() + ".*");
        command.add("--targetTests="
                + checks.stream()
                        .map(check -> check.type().getName())
                        .distinct()
                        .collect(Collectors.joining(",")));
        command.add("--fullMutationMatrix=" + target.isReference());
        command.add("--threads=" + Runtime.getRuntime().availableProcessors());
        String collector = JavaOptions.inherited().tuning().isEmpty() ? "-XX:+UseSerialGC," : "";
        command.add("--jvmArgs=" + collector
                + "-XX:TieredStopAtLevel=1,-Xmx512m,-Djqwik.shrinking.default=OFF,-Djqwik.database=,"
                + "-Djunit.jupiter.execution.timeout.mode=disabled,-D"
                + SharedRuns.MUTATING + "=true");
        return command;
    }

    private String subjectClasses() {
        return target.lab().parts().stream()
                .filter(part -> target.sources().files().containsKey(part.file()))
                .map(Part::className)
                .map(name -> packageName() + "." + name)
                .collect(Collectors.joining(","));
    }

    private String packageName() {
        return target.isReference() ? PitXml.referencePackage(target.lab()) : "gossipkit.exercise." + target.lab();
    }

    private void abandon(Process pit) {
        kill(pit);
        new TemporaryFolder(folder).close();
    }

    private static void kill(Process pit) {
        List<ProcessHandle> minions = pit.descendants().toList();
        pit.destroyForcibly();
        minions.forEach(ProcessHandle::destroyForcibly);
        pit.onExit().join();
    }

    private GraderFault failure(String cause) {
        return new GraderFault("PIT failed on the " + target.name() + " of " + target.lab() + ": " + cause);
    }
}
