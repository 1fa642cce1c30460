package gossipkit.grading.instructor.publish;

import gossipkit.grading.cli.Kit;
import gossipkit.grading.cluster.simulation.ClusterRunner;
import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.JarBytes;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.ProjectJar;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.TestLibrary;
import gossipkit.grading.remote.host.Host;
import gossipkit.grading.report.text.TextReport;
import gossipkit.net.Bytes;
import gossipkit.tests.Check;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The learners' part of the grader, built, with all that it runs with: a folder of jars that is a Maven repository too.
 * So nobody who grades has to build it, and the tests of the tasks find it.
 */
final class BuiltGrader {

    /** What {@code java -jar} is given: it only names the others. */
    private static final String LAUNCHER = "kit.jar";

    private static final String GROUP = "gossipkit";

    /** Byte Buddy, which AssertJ needs, has all its classes a second time there, in a newer class file format. */
    private static final String BYTE_BUDDY_COPY = "META-INF/versions/9/net/bytebuddy/";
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
    private final SortedMap<String, byte[]> libraries;

    /** For {@code grade-tests} at home, and for checks that use them. The learner's own build names these libraries itself. */
    private final SortedMap<String, byte[]> testLibraries = new TreeMap<>();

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
        PACKAGE_FOR_TESTS
    }

    /** @param labs the only ones that it knows, so that the class of another earns nothing */
    BuiltGrader(KitFolder kit, Collection<Lab> labs, Use use) throws IOException {
        boolean withHiddenChecks = use == Use.PRIVATE_PACKAGE || use == Use.PACKAGE_FOR_TESTS;
        boolean runsOwnTests = use == Use.HANDOUT || use == Use.PACKAGE_FOR_TESTS;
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
        libraries = CodeSources.contents(kit.learnersLibraries(), path -> path.endsWith(".jar"));
        if (runsOwnTests || labs.stream().anyMatch(lab -> needsTestLibraries(lab, withHiddenChecks))) {
            testLibraries.putAll(CodeSources.contents(kit.learnersTestLibraries(), path -> path.endsWith(".jar")));
        } else if (labs.stream().anyMatch(lab -> checksName(lab, "org/assertj/"))) {
            // Plain assertions work without Byte Buddy, which is too large for some platforms.
            testLibraries.putAll(
                    CodeSources.contents(kit.learnersTestLibraries(), path -> path.matches("org/assertj/.*\\.jar")));
        }
        for (Lab lab : labs) {
            if (lab.isImported()) {
                addLibrariesOf(lab);
            }
        }
        boolean usesAssertj = labs.stream()
                .anyMatch(lab -> !lab.isImported() || TestLibrary.of(lab).contains(TestLibrary.ASSERTJ));
        if (!runsOwnTests && !usesAssertj) {
            testLibraries.keySet().removeIf(path -> path.matches("(org/assertj|net/bytebuddy)/.*"));
        }
        if (use == Use.PROJECTS) {
            trimForProjects();
        }
        // This JDK has compiled a project's tests, so the bytes depend on it anyway.
        compression = use == Use.PROJECTS ? Deflater.BEST_COMPRESSION : Deflater.NO_COMPRESSION;
        // Maven keeps what it has once fetched: other classes need another version.
        version = KitVersion.text() + "-" + hash().substring(0, 8);
    }

    /** JUnit 4, Hamcrest and Truth travel only with the labs that use them, since platforms limit the size of a package. */
    private void addLibrariesOf(Lab lab) throws IOException {
        for (Path jar : TestLibrary.jars(TestLibrary.of(lab).stream()
                .filter(one -> !TestLibrary.OF_LEARNERS.contains(one))
                .toList())) {
            String[] name = artifactAndVersion(jar);
            libraries.put(pathOf(name[0], name[1]) + ".jar", Files.readAllBytes(jar));
            testLibraries.put(
                    pathOf(name[0], name[1]) + ".pom", pom(name[0], name[1]).getBytes(StandardCharsets.UTF_8));
        }
    }

    static String[] artifactAndVersion(Path jar) {
        return jar.getFileName().toString().replace(".jar", "").split("-(?=\\d)", 2);
    }

    /** A handout has the libraries of its projects as files, and they need nothing of the built-in labs. */
    private void trimForProjects() throws IOException {
        String builtIn = ProjectJar.rootOf("(" + String.join("|", Labs.namesOfKit()) + ")") + ".*";
        modules.get("gossipkit-tests")
                .keySet()
                .removeIf(path -> path.matches(builtIn) || PublicProject.isLibrary(path));
        libraries
                .keySet()
                .removeIf(path ->
                        path.matches("(io/prometheus|org/msgpack|commons-codec|org/apache/commons/commons-csv)/.*"));
        for (Map.Entry<String, byte[]> jar : testLibraries.entrySet()) {
            if (jar.getKey().startsWith("net/bytebuddy/")) {
                jar.setValue(repacked(jar.getValue(), Deflater.BEST_COMPRESSION));
            }
        }
    }

    /** Whether a check of the lab needs JUnit Jupiter or the proxies of AssertJ, or may do so in code that it calls. */
    private static boolean needsTestLibraries(Lab lab, boolean withHiddenChecks) {
        return lab.isImported()
                || ActiveCourse.owns(lab.id())
                || withHiddenChecks && !CheckCatalogue.hiddenClasses(lab).isEmpty()
                || checksName(lab, "org/junit/jupiter/|org/assertj/core/api/[\\w/]*(Soft|Assum)");
    }

    private static boolean checksName(Lab lab, String classes) {
        return CheckCatalogue.shownClasses(lab).stream()
                .map(type ->
                        new String(ClassFiles.read(type.getClassLoader(), type.getName()), StandardCharsets.ISO_8859_1))
                .anyMatch(Pattern.compile(classes).asPredicate());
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
        SortedMap<String, byte[]> files = new TreeMap<>(libraries);
        files.putAll(testLibraries);
        for (Map.Entry<String, SortedMap<String, byte[]>> module : modules.entrySet()) {
            String path = pathOf(module.getKey(), version);
            files.put(path + ".jar", JarBytes.of(module.getValue(), compression));
            files.put(path + ".pom", pom(module.getKey(), version).getBytes(StandardCharsets.UTF_8));
        }
        files.put(LAUNCHER, launcher(files.keySet()));
        return files;
    }

    /** Where the files of a module lie in a Maven repository, without their ending. */
    static String pathOf(String module, String version) {
        return GROUP + "/" + module + "/" + version + "/" + module + "-" + version;
    }

    /** The jars alone. A zip of them is a third smaller than one of compressed jars, and platforms limit its size. */
    SortedMap<String, byte[]> uncompressedJars() throws IOException {
        SortedMap<String, byte[]> jars = files();
        jars.keySet().removeIf(path -> !path.endsWith(".jar"));
        for (Map.Entry<String, byte[]> jar : jars.entrySet()) {
            jar.setValue(repacked(jar.getValue(), Deflater.NO_COMPRESSION));
        }
        return jars;
    }

    private static byte[] repacked(byte[] jar, int level) throws IOException {
        SortedMap<String, byte[]> entries = unpacked(jar);
        entries.keySet().removeIf(path -> path.startsWith(BYTE_BUDDY_COPY));
        return JarBytes.of(entries, level);
    }

    static SortedMap<String, byte[]> unpacked(byte[] jar) throws IOException {
        SortedMap<String, byte[]> entries = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(jar))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                entries.put(entry.getName(), zip.readAllBytes());
            }
        }
        return entries;
    }

    /** Not the starters, which are the learners' own. */
    private static boolean isOfGrader(String path) {
        return !path.startsWith("gossipkit/exercise/")
                && !path.startsWith("META-INF/maven/")
                && !path.equals("META-INF/MANIFEST.MF");
    }

    private static boolean isCardOfAnother(String path, Collection<Lab> labs) {
        return path.matches("gossipkit/tests/[a-z]+/lab\\.yaml")
                && labs.stream().noneMatch(lab -> path.contains("/" + lab + "/"));
    }

    private String hash() {
        Sha256 hash = new Sha256();
        classes().forEach((path, content) -> hash.addPart(path).addPart(content));
        libraries.keySet().forEach(hash::addPart);
        return hash.hex();
    }

    /** The learners' module needs the others and all libraries; those need nothing of which it does not know. */
    private String pom(String module, String moduleVersion) {
        List<String> needed = new ArrayList<>();
        if (module.equals("gossipkit-learners")) {
            MODULES.keySet().stream()
                    .filter(other -> !other.equals(module))
                    .map(other -> dependency(pathOf(other, version)))
                    .forEach(needed::add);
            libraries.keySet().forEach(jar -> needed.add(dependency(jar)));
        }
        return """
                <project xmlns="http://maven.apache.org/POM/4.0.0">
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>%s</groupId>
                  <artifactId>%s</artifactId>
                  <version>%s</version>
                  <dependencies>
                %s  </dependencies>
                </project>
                """.formatted(GROUP, module, moduleVersion, String.join("", needed));
    }

    /** In a Maven repository, the path of a jar says what it is called: group, artifact and version. */
    private static String dependency(String jar) {
        String[] parts = jar.split("/");
        int last = parts.length - 1;
        String group = Stream.of(parts).limit(last - 2).collect(Collectors.joining("."));
        String artifact = parts[last - 2];
        String version = parts[last - 1];
        return "    <dependency><groupId>" + group + "</groupId><artifactId>" + artifact + "</artifactId><version>"
                + version + "</version></dependency>\n";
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
