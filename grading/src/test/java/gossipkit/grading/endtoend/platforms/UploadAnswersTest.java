package gossipkit.grading.endtoend.platforms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.instructor.autograder.MarkCommand;
import gossipkit.grading.instructor.publish.Platform;
import gossipkit.grading.report.platform.ReportFiles;
import gossipkit.grading.report.platform.Reports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * What each platform shows for an upload that cannot be graded. The kit runs in this process, once for each upload.
 * The packages' scripts then get its files and its exit code from a stand-in.
 */
@EnabledOnOs(OS.LINUX)
@Tag("ci")
class UploadAnswersTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String DAMAGED = "PK\u0003\u0004";
    private static final String STAND_IN = """
            #!/bin/sh
            [ "$1" != labs ] || exec echo swim
            if [ "$1" = grade ]; then out=$6; else out=$2; fi
            if [ -n "$GOSSIPKIT_MARK" ]; then from=$RECORDED/mark; else from=$RECORDED/grade; fi
            mkdir -p "$out" && cp -r "$from/." "$out"
            exit "$(cat "$from/status")"
            """;

    @TempDir
    private Path folder;

    private record Mistake(String name, Verdict verdict, String reason, Map<String, String> files) {}

    /** The score that a platform gets or shows, and the text that the learner can read there. */
    private record Answer(OptionalDouble score, String text) {}

    private static String idle() throws IOException {
        return Files.readString(Checkout.path("mutants/trivial/swim/do-nothing/" + Swim.FILE));
    }

    private static List<Mistake> inThePacking() throws IOException {
        String other = idle().replace("return 0;", "return 1;");
        return List.of(
                new Mistake("nothing", Verdict.NOT_FOUND, "no " + Swim.FILE, Map.of()),
                new Mistake("a damaged zip", Verdict.UNREADABLE, "is damaged", Map.of("work.zip", DAMAGED)),
                new Mistake(
                        "two copies",
                        Verdict.AMBIGUOUS,
                        "keep only the one",
                        Map.of("a/" + Swim.FILE, idle(), "b/" + Swim.FILE, other)));
    }

    private static List<Mistake> inTheContent() throws IOException {
        String forbidden = idle().replace("return List.of();", "System.exit(0); return List.of();");
        String huge = idle() + "// padding\n".repeat(300_000);
        return List.of(
                new Mistake("no Java", Verdict.NOT_FOUND, "no " + Swim.FILE, Map.of("essay.pdf", "%PDF")),
                new Mistake("too large", Verdict.NOT_FOUND, "larger than", Map.of(Swim.FILE, huge)),
                new Mistake(
                        "a syntax error", Verdict.NOT_COMPILED, "does not compile", Map.of(Swim.FILE, idle() + "}")),
                new Mistake("forbidden code", Verdict.FORBIDDEN, "System.exit", Map.of(Swim.FILE, forbidden)));
    }

    @Test
    void eachVerdictThatBlamesTheLearnerHasAnExample() throws IOException {
        assertThat(Stream.concat(inThePacking().stream(), inTheContent().stream()))
                .extracting(Mistake::verdict)
                .containsAll(EnumSet.complementOf(EnumSet.of(Verdict.GRADED, Verdict.GRADER_ERROR)));
    }

    @TestFactory
    Stream<DynamicNode> aMistakeInThePackingScoresZeroWithItsReason() throws IOException {
        return inThePacking().stream().map(this::scoresZeroWithItsReason);
    }

    @TestFactory
    @Tag("weekly")
    Stream<DynamicNode> aMistakeInTheContentScoresZeroWithItsReason() throws IOException {
        return inTheContent().stream().map(this::scoresZeroWithItsReason);
    }

    private DynamicNode scoresZeroWithItsReason(Mistake mistake) {
        return DynamicContainer.dynamicContainer(mistake.name(), onEachPlatform(record(mistake), answer -> {
            assertThat(answer.score()).as(mistake.name()).hasValue(0);
            assertThat(answer.text()).contains(mistake.reason()).doesNotContain("no score");
        }));
    }

    @TestFactory
    Stream<DynamicNode> aFaultOfTheGraderHasNoScore() {
        Path recorded = folder.resolve("fault");
        for (String command : List.of("mark", "grade")) {
            OutputFolder out = new OutputFolder(recorded.resolve(command));
            ReportFiles.of(Reports.ungraded(Verdict.GRADER_ERROR, "no disk"), "exercise", 1)
                    .forEach(out::write);
            out.write("status", "4");
        }
        return onEachPlatform(recorded, answer -> assertThat(answer.score()).isEmpty());
    }

    @Test
    @Tag("weekly")
    void testsThatCannotBeOpenedLeaveTheAnswerOnTheCode() throws Exception {
        Mistake broken = new Mistake(
                "tests",
                Verdict.NOT_COMPILED,
                "does not compile",
                Map.of(Swim.FILE, "class GossipProtocol { int }", "tests.zip", DAMAGED));

        Answer answer = answer(Platform.GRADESCOPE, record(broken));

        assertThat(answer.score()).hasValue(0);
        assertThat(answer.text()).containsSubsequence(broken.reason(), "Your tests", "tests.zip", "is damaged");
    }

    private Stream<DynamicNode> onEachPlatform(Path recorded, Consumer<Answer> demand) {
        return Stream.of(Platform.values())
                .map(platform -> dynamicTest(platform.id(), () -> demand.accept(answer(platform, recorded))));
    }

    /** Returns the folder with what the commands {@code mark} and {@code grade} make of that mistake. */
    private Path record(Mistake mistake) {
        Path recorded = folder.resolve(mistake.name());
        Path upload = recorded.resolve("upload");
        assertThat(upload.toFile().mkdirs()).isTrue();
        mistake.files().forEach((name, text) -> OutputFolder.writeFile(upload.resolve(name), text));
        Path mark = recorded.resolve("mark");
        Path grade = recorded.resolve("grade");
        String noMetadata = "--gradescope-metadata=" + recorded.resolve("none.json");

        KitRun.ofCommand(new MarkCommand(), upload, "--unsafe", "--out", mark, noMetadata)
                .ending(3);
        KitRun.of("grade", upload, "--isolation=none", "--out", grade).ending(3);

        Stream.of(mark, grade).forEach(out -> new OutputFolder(out).write("status", "3"));
        assertThat(grade.resolve("report.json")).content().contains("\"verdict\": \"" + mistake.verdict());
        return recorded;
    }

    private Answer answer(Platform platform, Path recorded) throws Exception {
        Path box = Files.createDirectory(recorded.resolve(platform.id()));
        platform.writeFiles(box, Swim.LAB);
        return switch (platform) {
            case GRADESCOPE -> onGradescope(box);
            case CLASSROOM50 -> onClassroom50(box);
            case VPL -> onVpl(box);
            case GITHUB -> onGitHub(box);
            case GITLAB -> onGitLab(box);
            case SHELL -> inReports(recorded.resolve("grade"));
        };
    }

    /** Gradescope takes {@code results.json} only with a score. Otherwise it says that the autograder failed. */
    private static Answer onGradescope(Path box) throws Exception {
        installStandIn(box.resolve("source/kit/grade.sh"));
        String script = Resource.text(Platform.class, "gradescope/run_autograder");
        run(box, script, Map.of("AUTOGRADER_ROOT", box.toString()));
        JsonNode results = JSON.readTree(box.resolve("results/results.json").toFile());
        return new Answer(scoreIn(results), results.get("output").asString());
    }

    /** Classroom 50 publishes {@code result.json} unless the status is "error". */
    private static Answer onClassroom50(Path box) throws Exception {
        Programs.require("python3");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(box.resolve("gossip-kit.zip")))) {
            zip.putNextEntry(new ZipEntry("gossip-kit/grade.sh"));
            zip.write(STAND_IN.getBytes(StandardCharsets.UTF_8));
        }
        Map<String, String> runner = new HashMap<>(Map.of("GITHUB_OUTPUT", "outputs"));
        Stream.of("CLASSROOM", "ASSIGNMENT", "SUBMISSION_TAG", "COMMIT_URL", "RELEASE_URL", "REVIEW_URL")
                .forEach(name -> runner.put(name, "some"));
        assertThat(run(box, "python3 autograder.py", runner).status()).isZero();
        boolean published = !Files.readAllLines(box.resolve("outputs")).contains("status=error");
        return new Answer(
                published ? scoreIn(JSON.readTree(box.resolve("result.json").toFile())) : OptionalDouble.empty(),
                Files.readString(box.resolve("release-body.md")));
    }

    /** VPL takes the last line that begins with its tag for the grade. */
    private static Answer onVpl(Path box) throws Exception {
        String tag = "Grade :=>>";
        installStandIn(box.resolve("grade.sh"));
        List<String> lines = run(box, "./vpl_evaluate.sh; ./vpl_execution", Map.of("GOSSIP_KIT", box.toString()))
                .lines();
        OptionalDouble grade = lines.stream()
                .filter(line -> line.startsWith(tag))
                .mapToDouble(line -> Double.parseDouble(line.substring(tag.length())))
                .reduce((earlier, later) -> later);
        return new Answer(grade, String.join("\n", lines));
    }

    private static Answer onGitHub(Path box) throws Exception {
        runFailingJob(
                box,
                yaml(box.resolve(".github/workflows/grade.yml"))
                        .findValues("run")
                        .getLast());
        return new Answer(inReports(box.resolve("temp/grade/swim")).score(), Files.readString(box.resolve("summary")));
    }

    private static Answer onGitLab(Path box) throws Exception {
        runFailingJob(box, yaml(box.resolve(".gitlab-ci.yml")).at("/grade/script/0"));
        return inReports(box.resolve("grade/swim"));
    }

    private static void runFailingJob(Path box, JsonNode script) throws Exception {
        installStandIn(box.resolve("grading/kit"));
        Map<String, String> runner = Map.of("RUNNER_TEMP", "temp", "GITHUB_STEP_SUMMARY", "summary");
        assertThat(run(box, "set -e\n" + script.asString(), runner).status()).isNotZero();
    }

    /** The files for programs and those for people agree on whether there is a score. */
    private static Answer inReports(Path out) throws IOException {
        OptionalDouble score =
                scoreIn(JSON.readTree(out.resolve("gradescope.json").toFile()));
        assertThat(scoreIn(JSON.readTree(out.resolve("classroom.json").toFile()).at("/tests/0")))
                .isEqualTo(score);
        for (String page : List.of("report.txt", "report.md", "report.html")) {
            assertThat(Files.readString(out.resolve(page)).contains("no score"))
                    .as(page)
                    .isEqualTo(score.isEmpty());
        }
        return new Answer(score, Files.readString(out.resolve("report.txt")));
    }

    private static OptionalDouble scoreIn(JsonNode object) {
        return object.has("score") ? OptionalDouble.of(object.get("score").asDouble()) : OptionalDouble.empty();
    }

    private static JsonNode yaml(Path file) throws IOException {
        return JSON.valueToTree(new Load(LoadSettings.builder().build()).loadFromString(Files.readString(file)));
    }

    private static void installStandIn(Path file) {
        OutputFolder.writeFile(file, STAND_IN);
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private static Script run(Path box, String script, Map<String, String> variables) throws Exception {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("RECORDED", box.getParent().toString());
        return Script.run(box, List.of("bash", "-c", script), environment);
    }
}
