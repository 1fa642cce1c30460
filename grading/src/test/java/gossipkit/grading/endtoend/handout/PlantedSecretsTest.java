package gossipkit.grading.endtoend.handout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import gossipkit.grading.endtoend.handout.GeneratedProject.Kind;
import gossipkit.grading.endtoend.handout.GeneratedProject.Layout;
import gossipkit.grading.endtoend.handout.GeneratedProject.Packages;
import gossipkit.grading.endtoend.handout.GeneratedProject.Starter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * A second opinion on handouts. It plants a marker in each private part of a generated project, and searches all that
 * learners get. It uses only the command line, and shares no logic with the kit's own search.
 */
@Tag("ci")
class PlantedSecretsTest {

    private static final long SEED = 1;

    @TempDir
    private Path folder;

    private WorkingFolder teacher;
    private final List<String> faults = new ArrayList<>();

    @BeforeEach
    void requireGit() {
        Programs.require("git");
        teacher = new WorkingFolder(folder);
    }

    /**
     * Each has only half of the secrets, because what the kit does for one can keep another back by chance. Those with
     * a whole project as their starter have all secrets between them.
     */
    static List<GeneratedProject> eachLayoutAndEachStarter() {
        return List.of(
                new GeneratedProject(Layout.ECLIPSE, Packages.ONE, Starter.NONE, half(0, Starter.NONE)),
                new GeneratedProject(
                        Layout.SIDE_BY_SIDE, Packages.UNNAMED, Starter.GUESSED_STUB, half(1, Starter.GUESSED_STUB)),
                new GeneratedProject(
                        Layout.FLAT, Packages.ONE, Starter.GUESSED_FOLDER, half(0, Starter.GUESSED_FOLDER)),
                new GeneratedProject(Layout.MAVEN, Packages.SEVERAL, Starter.NAMED, half(1, Starter.NAMED)));
    }

    private static List<Secret> half(int which, Starter starter) {
        List<Secret> all = shuffled(starter);
        return which == 0 ? all.subList(0, all.size() / 2) : all.subList(all.size() / 2, all.size());
    }

    static List<GeneratedProject> otherKinds() {
        List<Secret> beyondTheReference = shuffled(Starter.NAMED);
        // In a lab of tests the reference is public, so it can hold no secret.
        beyondTheReference.removeIf(secret -> secret.name().matches("REFERENCE_.*|.*_CODE|SOLUTIONS_JAVADOC"));
        return List.of(
                new GeneratedProject(
                        Kind.NOT_COMPILING, Layout.FLAT, Packages.UNNAMED, Starter.NAMED, half(0, Starter.NAMED)),
                new GeneratedProject(
                        Kind.TESTS_ONLY, Layout.SIDE_BY_SIDE, Packages.ONE, Starter.NAMED, beyondTheReference));
    }

    private static List<Secret> shuffled(Starter starter) {
        List<Secret> secrets = new ArrayList<>(List.of(Secret.values()));
        secrets.removeIf(secret -> !secret.worksWith(starter));
        Collections.shuffle(secrets, new Random(SEED));
        return secrets;
    }

    /** The whole way is slow, and so is compressing a package. So only this project has them, with all secrets. */
    @Test
    @Tag("weekly")
    void aMavenProjectWhoseStarterLacksTheClassKeepsItsSecretsOnTheWholeWay() throws Exception {
        GeneratedProject project = new GeneratedProject(
                Kind.MISSING_CLASS, Layout.MAVEN, Packages.SEVERAL, Starter.NAMED, shuffled(Starter.NAMED));

        goTheWholeWay(project);
        kit(project, "package classroom50 --lab signs --out package");

        assertNoFault(project, searchHandoutAndReports().inFiles("package"));
    }

    @ParameterizedTest
    @MethodSource({"eachLayoutAndEachStarter", "otherKinds"})
    @Tag("weekly")
    void learnersGetAllThatIsPublicAndNoSecret(GeneratedProject project) throws Exception {
        handOutAndGrade(project);

        assertNoFault(project, searchHandoutAndReports());
    }

    @Test
    void theNamesThatOptionsHideStayOutOfTheHandoutsSettings() throws Exception {
        handOut(new GeneratedProject(
                Layout.FLAT, Packages.ONE, Starter.NONE, List.of(Secret.METHOD_OPTION, Secret.SECOND_CLASS_OPTION)));

        assertThat(new MarkerSearch(folder).inFiles("handout").places()).isEmpty();
    }

    @Test
    void theProjectsUseEveryWayToHide() {
        assertThat(eachLayoutAndEachStarter())
                .flatMap(GeneratedProject::secrets)
                .contains(Secret.values());
    }

    @Test
    void theSearchFindsAMarkerInNestedArchivesAndAfterGitHasRemovedThem() throws Exception {
        teacher.git("init old");
        try (OutputStream xz =
                new XZOutputStream(Files.newOutputStream(folder.resolve("old/kit.xz")), new LZMA2Options(0))) {
            xz.write(zip("lab.jar", zip("Sign.class", Secret.MODEL.marker().getBytes(UTF_8))));
        }
        assertThat(new MarkerSearch(folder).inFiles("old").places())
                .isEqualTo(Map.of(Secret.MODEL, Set.of("old/kit.xz!lab.jar!Sign.class")));

        for (String line : List.of("add .", "commit -m add", "rm kit.xz", "commit -m " + Secret.ANSWER_KEY.marker())) {
            teacher.git("-C old " + line);
        }

        assertThat(new MarkerSearch(folder).inHistory("old").places())
                .isEqualTo(Map.of(
                        Secret.MODEL, Set.of("git blob!lab.jar!Sign.class"), Secret.ANSWER_KEY, Set.of("git commit")));
    }

    private void goTheWholeWay(GeneratedProject project) throws Exception {
        Programs.require("mvn");
        for (String name : project.submissions().keySet()) {
            write("submissions/" + name, project.submissions().get(name));
        }
        handOutAndGrade(project);
        for (String name : project.submissions().keySet()) {
            double score = reportOf(name, project).required("score").asDouble();
            expect(score == (name.equals("correct") ? 100 : 0), name + " gets " + score);
        }
        kit(project, "verify --lab signs --seeds 1");
        buildTheSolvedHandout(project);
        update(project);
    }

    private void update(GeneratedProject project) throws Exception {
        kit(project, "lab import signs --update");
        kit(project, "handout handout --update");
        assertThat(teacher.git("-C handout ls-files")).isEqualTo(teacher.git("-C ada ls-files"));
    }

    private void buildTheSolvedHandout(GeneratedProject project) throws Exception {
        teacher.git("clone handout bob");
        write("bob", project.submissions().get("correct"));
        assertThat(new WorkingFolder(folder.resolve("bob")).run(0, List.of("mvn", "-B", "test")))
                .containsPattern("Tests run: [1-9]");
    }

    private void handOut(GeneratedProject project) throws Exception {
        write("", project.files());
        assertThat(new MarkerSearch(folder).inFiles("in").places()).containsOnlyKeys(project.secrets());
        write("course", Map.of("course.yaml", "name: Programming 1\n"));
        // The import fails unless the reference gets 100.
        String summary = kit(project, "lab import signs " + project.arguments());
        expect(summary.contains("The handout compiles"), summary);
        kit(project, "handout handout --lab signs");
        teacher.git("clone handout ada");
    }

    private void handOutAndGrade(GeneratedProject project) throws Exception {
        handOut(project);
        write("submissions/throws", project.submissions().get("throws"));
        kit(
                project,
                "batch submissions --lab signs --out results --jobs 1"
                        + (project.isTestsOnly() ? "" : " --no-mutants"));
        if (!project.isTestsOnly()) {
            checkReport(project);
        }
    }

    private MarkerSearch searchHandoutAndReports() throws Exception {
        return new MarkerSearch(folder).inFiles("handout").inHistory("handout").inFiles("results/reports");
    }

    private void assertNoFault(GeneratedProject project, MarkerSearch search) throws IOException {
        search.places()
                .forEach((secret, places) -> faults.add(secret + " leaks into\n    " + String.join("\n    ", places)));
        checkPublicFiles(project);
        assertThat(faults)
                .withFailMessage("%s:%n%s", project, String.join("\n", faults))
                .isEmpty();
    }

    /** A kit that dropped the hidden tests, or showed no failure at all, would leak nothing either. */
    private void checkReport(GeneratedProject project) throws IOException {
        int checks = reportOf("throws", project).path("items").findValues("checks").stream()
                .mapToInt(JsonNode::size)
                .sum();
        expect(checks >= project.testCount(), "only " + checks + " of " + project.testCount() + " tests count");
        String page = Files.readString(folder.resolve("results/reports/throws/report.html"));
        expect(page.contains("got north"), "the report lacks what the submission threw in a visible test");
        expect(page.contains("out north"), "the report lacks what the submission printed in a visible test");
    }

    private JsonNode reportOf(String name, GeneratedProject project) throws IOException {
        return new ObjectMapper()
                .readTree(folder.resolve(
                                "results/reports/" + name + (project.isTestsOnly() ? "/tests.json" : "/report.json"))
                        .toFile());
    }

    private void checkPublicFiles(GeneratedProject project) throws IOException {
        Map<String, byte[]> clone =
                CodeSources.contents(folder.resolve("ada"), path -> !path.matches("(grading|\\.git)/.*"));
        Map<String, String> excerpts = Map.of(
                "README.md", GeneratedProject.README,
                "near.txt", "south",
                "Sign.java", "String label(String name)",
                "Frame.java", "LEFT = \"[\"",
                "SignTest.java", GeneratedProject.VISIBLE_TEST);
        project.startersFiles().forEach((path, text) -> {
            List<String> copies = placesFor(path, project).stream()
                    .filter(clone::containsKey)
                    .map(place -> new String(clone.get(place), UTF_8))
                    .toList();
            String excerpt = excerpts.get(Path.of(path).getFileName().toString());
            String fault = path + (copies.isEmpty() ? " is not handed out" : " is handed out with other content");
            if (project.starter() == Starter.NAMED) {
                expect(copies.contains(text), fault);
            } else if (excerpt != null) {
                expect(copies.stream().anyMatch(copy -> copy.contains(excerpt)), fault);
            }
        });
    }

    /** Without a build file or a named starter, the kit may move Java files to Maven's folders. */
    private static List<String> placesFor(String path, GeneratedProject project) {
        Layout layout = project.layout();
        if (layout == Layout.MAVEN || project.starter() == Starter.NAMED || !path.endsWith(".java")) {
            return List.of(path);
        }
        String inPackage = path.substring((path.startsWith(layout.tests) ? layout.tests : layout.code).length());
        return List.of(path, Layout.MAVEN.code + inPackage, Layout.MAVEN.tests + inPackage);
    }

    private void expect(boolean holds, String fault) {
        if (!holds) {
            faults.add(fault);
        }
    }

    private String kit(GeneratedProject project, String line) throws Exception {
        try {
            return teacher.kit(0, line.strip() + " --course course");
        } catch (AssertionError refusal) {
            throw new AssertionError(project + ": kit " + line + "\n" + refusal.getMessage(), refusal);
        }
    }

    private void write(String place, Map<String, String> files) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            CodeSources.write(Map.of(file.getKey(), file.getValue().getBytes(UTF_8)), folder.resolve(place));
        }
    }

    private static byte[] zip(String name, byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry(name));
            zip.write(content);
        }
        return bytes.toByteArray();
    }
}
