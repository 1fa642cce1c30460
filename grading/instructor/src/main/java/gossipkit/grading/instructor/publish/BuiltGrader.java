package gossipkit.grading.instructor.publish;

import gossipkit.grading.cli.Kit;
import gossipkit.grading.cluster.simulation.ClusterRunner;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.JarBytes;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.engine.SourceHashes;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.ProjectJar;
import gossipkit.grading.core.search.StarterCode;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.remote.host.Host;
import gossipkit.grading.report.text.TextReport;
import gossipkit.net.Bytes;
import gossipkit.tests.Check;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.Deflater;

/**
 * The learners' part of the grader, built, with all that it runs with: a folder of jars that is a Maven repository too.
 * So nobody who grades has to build it, and the tests of the tasks find it.
 */
final class BuiltGrader {

    /** What {@code java -jar} is given: it only names the others. */
    private static final String LAUNCHER = "kit.jar";

    /** The modules of the kit that are in it, each by one of its classes. */
    private static final Map<String, Class<?>> MODULES = new TreeMap<>(Map.of(
            "gossipkit-exercise", Bytes.class,
            "gossipkit-tests", Check.class,
            "gossipkit-remote", Host.class,
            "gossipkit-core", Lab.class,
            "gossipkit-report", TextReport.class,
            "gossipkit-cluster", ClusterRunner.class,
            "gossipkit-learners", Kit.class));

    private final SortedMap<String, SortedMap<String, byte[]>> modules = new TreeMap<>();
    private final GraderLibraries libraries;
    private final String version;
    private final int compression;

    /** Where it goes. Only a private package has the hidden checks. A handout has all that learners' own tests run with. */
    enum Use {
        HANDOUT,
        /** A handout that has only teachers' projects. */
        PROJECTS,
        PUBLIC_PACKAGE,
        PRIVATE_PACKAGE,
        /** A private package that also grades learners' tests. */
        PACKAGE_FOR_TESTS;

        boolean hasHiddenChecks() {
            return this == PRIVATE_PACKAGE || this == PACKAGE_FOR_TESTS;
        }
    }

    /** @param labs the only ones that it knows, so that the class of another earns nothing */
    BuiltGrader(KitFolder kit, Collection<Lab> labs, Use use) throws IOException {
        boolean withHiddenChecks = use.hasHiddenChecks();
        Predicate<String> belongs = path ->
                isOfGrader(path) && !isCardOfAnother(path, labs) && (withHiddenChecks || !Contents.isHidden(path));
        for (Map.Entry<String, Class<?>> module : MODULES.entrySet()) {
            modules.put(module.getKey(), CodeSources.contents(CodeSources.of(module.getValue()), belongs));
        }
        new CourseClasses(kit, labs).addTo(modules, withHiddenChecks);
        modules.get("gossipkit-core")
                .put(
                        Fingerprint.RESOURCE,
                        Fingerprint.resourceFor(labs, withHiddenChecks).getBytes(StandardCharsets.UTF_8));
        for (Lab lab : labs) {
            modules.get("gossipkit-core")
                    .put(
                            StarterCode.pathInJar(lab),
                            StarterCode.of(kit, lab).text().getBytes(StandardCharsets.UTF_8));
        }
        libraries = new GraderLibraries(kit, labs, use);
        if (use == Use.PROJECTS) {
            // A handout has the libraries of its projects as files, and they need nothing of the built-in labs.
            String builtIn = ProjectJar.rootOf("(" + String.join("|", Labs.namesOfKit()) + ")") + ".*";
            modules.get("gossipkit-tests")
                    .keySet()
                    .removeIf(path -> path.matches(builtIn) || PublicProject.isLibrary(path));
        }
        // This JDK has compiled a project's tests, so the bytes depend on it anyway.
        compression = use == Use.PROJECTS ? Deflater.BEST_COMPRESSION : Deflater.NO_COMPRESSION;
        // Maven keeps what it has once fetched: other classes need another version.
        version = KitVersion.text() + "-" + hash().substring(0, 8);
    }

    /** The version that the build asks for. */
    String version() {
        return version;
    }

    /** Everything in the jars that the kit itself brings, by module and path. */
    SortedMap<String, byte[]> classes() {
        SortedMap<String, byte[]> all = new TreeMap<>();
        modules.forEach(
                (module, entries) -> entries.forEach((path, content) -> all.put(module + ".jar/" + path, content)));
        return all;
    }

    /** All files of the folder. */
    SortedMap<String, byte[]> files() throws IOException {
        SortedMap<String, byte[]> files = libraries.files();
        for (Map.Entry<String, SortedMap<String, byte[]>> module : modules.entrySet()) {
            MavenArtifact artifact = new MavenArtifact(module.getKey(), version);
            files.put(artifact.path(".jar"), JarBytes.of(module.getValue(), compression));
            files.put(artifact.path(".pom"), artifact.pom(dependenciesOf(module.getKey())));
        }
        files.put(LAUNCHER, launcher(files.keySet()));
        return files;
    }

    /** The jars alone. A zip of them is a third smaller than one of compressed jars, and platforms limit its size. */
    SortedMap<String, byte[]> uncompressedJars() throws IOException {
        SortedMap<String, byte[]> jars = files();
        jars.keySet().removeIf(path -> !path.endsWith(".jar"));
        for (Map.Entry<String, byte[]> jar : jars.entrySet()) {
            jar.setValue(GraderLibraries.repacked(jar.getValue(), Deflater.NO_COMPRESSION));
        }
        return jars;
    }

    /** Not the starters, which are the learners' own, nor the list of the kit's files, which names hidden ones. */
    private static boolean isOfGrader(String path) {
        return !path.startsWith("gossipkit/exercise/")
                && !path.startsWith("META-INF/maven/")
                && !path.equals(SourceHashes.OF_FILES)
                && !path.equals("META-INF/MANIFEST.MF");
    }

    private static boolean isCardOfAnother(String path, Collection<Lab> labs) {
        return path.matches("gossipkit/tests/[^/]+/lab\\.yaml")
                && labs.stream().noneMatch(lab -> path.contains("/" + lab + "/"));
    }

    private String hash() {
        Sha256 hash = new Sha256();
        classes().forEach((path, content) -> hash.addPart(path).addPart(content));
        libraries.dependencies().forEach(hash::addPart);
        return hash.hex();
    }

    /** The learners' module needs the others and all libraries; those need nothing of which it does not know. */
    private List<String> dependenciesOf(String module) {
        if (!module.equals("gossipkit-learners")) {
            return List.of();
        }
        Stream<String> others = MODULES.keySet().stream()
                .filter(other -> !other.equals(module))
                .map(other -> new MavenArtifact(other, version).path(".jar"));
        return Stream.concat(others, libraries.dependencies().stream()).toList();
    }

    private static byte[] launcher(Collection<String> files) throws IOException {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.MAIN_CLASS, Kit.class.getName());
        attributes.put(
                Attributes.Name.CLASS_PATH,
                files.stream().filter(file -> file.endsWith(".jar")).collect(Collectors.joining(" ")));
        attributes.putValue("Enable-Native-Access", "ALL-UNNAMED");
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        manifest.write(text);
        return JarBytes.of(new TreeMap<>(Map.of("META-INF/MANIFEST.MF", text.toByteArray())));
    }
}
