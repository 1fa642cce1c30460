package gossipkit.grading.endtoend.releases;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The handouts and histories of the releases that are too old for {@link OldCourseTest}. Each is of a built-in lab. */
@Tag("weekly")
class EarlyReleasesTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"c999d64b, swim", "64d0339f, versions", "1.2.0, versions"})
    void aLearnerPullsTheUpdatedHandoutAndKeepsTheirSolution(String release, String lab) throws Exception {
        Programs.require("git");
        Files.copy(new Release(release).file("lab-handout.bundle"), folder.resolve("handout.bundle"));
        WorkingFolder instructor = new WorkingFolder(folder);
        instructor.git("clone --branch main handout.bundle handout");
        instructor.git("clone --branch main handout.bundle ada");
        WorkingFolder learner = new WorkingFolder(folder.resolve("ada"));
        OutputFolder code =
                new OutputFolder(learner.path().resolve("exercise/src/main/java/gossipkit/exercise/" + lab));
        new Subjects(Checkout.KIT)
                .find("solution:" + lab)
                .base()
                .files()
                .forEach((name, text) -> code.write(name, text.replace("gossipkit.solution", "gossipkit.exercise")));
        learner.git("add --all");
        learner.git("commit --message solved");

        instructor.kit(0, "handout handout --update");
        learner.git("pull --no-rebase --no-edit ../handout main");

        assertThat(learner.git("status --porcelain")).isEmpty();
        assertThat(learner.run(0, List.of("grading/kit", "grade", lab))).contains("passed: 100.0 of 100");
    }

    /** The first format, and the first and last with variants. {@code HistoryTest} has the keys of each release. */
    @ParameterizedTest
    @CsvSource({"c999d64b, swim", "1.1.0, versions", "1.5.0, versions"})
    void aMutationReportContinuesItsHistory(String release, String lab) throws Exception {
        new Release(release).unpack("history.zip", "", folder);
        JsonNode stored = reportsIn("report/history.json").get(0);

        new WorkingFolder(folder).kit(0, "report --out report --lab " + lab);

        assertThat(reportsIn("report/" + lab + "/history.json")).hasSize(2).startsWith(stored);
    }

    private JsonNode reportsIn(String history) throws IOException {
        return new JsonMapper().readTree(folder.resolve(history).toFile()).get("reports");
    }
}
