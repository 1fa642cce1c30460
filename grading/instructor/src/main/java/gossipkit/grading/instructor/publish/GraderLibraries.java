package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.JarBytes;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.TestLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.zip.Deflater;

/** Selects the library jars for a handout's or package's grader, by their paths in its Maven repository. */
final class GraderLibraries {

    /** Byte Buddy, which AssertJ needs, has a second copy of its classes in this folder, for newer JVMs. */
    private static final String BYTE_BUDDY_COPY = "META-INF/versions/9/net/bytebuddy/";

    private final SortedMap<String, byte[]> libraries;

    /** For running {@code grade-tests} locally, and for checks. A learner's build declares its own libraries. */
    private final SortedMap<String, byte[]> testLibraries = new TreeMap<>();

    GraderLibraries(KitFolder kit, Collection<Lab> labs, BuiltGrader.Use use) throws IOException {
        boolean runsOwnTests = use == BuiltGrader.Use.HANDOUT || use == BuiltGrader.Use.PACKAGE_FOR_TESTS;
        libraries = CodeSources.contents(kit.learnersLibraries(), path -> path.endsWith(".jar"));
        if (runsOwnTests || labs.stream().anyMatch(lab -> needsTestLibraries(lab, use.hasHiddenChecks()))) {
            testLibraries.putAll(CodeSources.contents(kit.learnersTestLibraries(), path -> path.endsWith(".jar")));
        } else {
            // The harness of any lab may use AssertJ. Plain assertions work without Byte Buddy, which is large.
            testLibraries.putAll(
                    CodeSources.contents(kit.learnersTestLibraries(), path -> path.matches("org/assertj/.*\\.jar")));
        }
        Function<Lab, List<TestLibrary>> needed =
                lab -> runsOwnTests || use == BuiltGrader.Use.PROJECTS || lab.isTestsOnly()
                        ? TestLibrary.offeredIn(lab)
                        : TestLibrary.of(lab);
        for (Lab lab : labs) {
            addOptionalLibraries(needed.apply(lab));
        }
        // Checks that come without a list of their libraries may use any.
        boolean usesAssertj =
                labs.stream().map(needed).anyMatch(used -> used.isEmpty() || used.contains(TestLibrary.ASSERTJ));
        if (!runsOwnTests && !usesAssertj) {
            testLibraries.keySet().removeIf(path -> path.matches("(org/assertj|net/bytebuddy)/.*"));
        }
        if (use == BuiltGrader.Use.PROJECTS) {
            trimForProjects();
        }
    }

    /** Adds JUnit 4, Hamcrest or Truth only for a lab that uses it, since platforms limit a package's size. */
    private void addOptionalLibraries(List<TestLibrary> ofLab) throws IOException {
        for (Path jar : TestLibrary.jars(ofLab.stream()
                .filter(one -> !TestLibrary.OF_LEARNERS.contains(one))
                .toList())) {
            MavenArtifact artifact = MavenArtifact.of(jar);
            libraries.put(artifact.path(".jar"), Files.readAllBytes(jar));
            testLibraries.put(artifact.path(".pom"), artifact.pom(List.of()));
        }
    }

    /** Imported projects need none of the libraries of the built-in labs. */
    private void trimForProjects() throws IOException {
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
        return ActiveCourse.sourceHash(lab.id(), false).isPresent()
                || withHiddenChecks && !CheckCatalogue.hiddenClasses(lab).isEmpty()
                || checksReferTo(lab, "org/junit/jupiter/|org/assertj/core/api/[\\w/]*(Soft|Assum)");
    }

    private static boolean checksReferTo(Lab lab, String classRegex) {
        return CheckCatalogue.shownClasses(lab).stream().anyMatch(type -> ClassFiles.refersTo(type, classRegex));
    }

    /** The jar at that compression level, without Byte Buddy's second copy. */
    static byte[] repacked(byte[] jar, int level) throws IOException {
        SortedMap<String, byte[]> entries = JarBytes.entriesOf(jar);
        entries.keySet().removeIf(path -> path.startsWith(BYTE_BUDDY_COPY));
        return JarBytes.of(entries, level);
    }

    /** The jars that the grader itself depends on. */
    Set<String> dependencies() {
        return libraries.keySet();
    }

    SortedMap<String, byte[]> files() {
        SortedMap<String, byte[]> files = new TreeMap<>(libraries);
        files.putAll(testLibraries);
        return files;
    }
}
