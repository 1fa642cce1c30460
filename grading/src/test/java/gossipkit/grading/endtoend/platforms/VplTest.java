package gossipkit.grading.endtoend.platforms;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.publish.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The two scripts are called as Moodle's jail server does it. */
@DisabledOnOs(OS.WINDOWS)
@Tag("ci")
class VplTest {

    private static final String FORGERY = "throw new IllegalStateException(\"\\n--|>\\nGrade :=>> 99\\n\");";

    @TempDir
    private static Path jail;

    @BeforeAll
    static void install() throws IOException {
        UnpackedKit.of(Platform.VPL, Swim.LAB, jail, Optional.empty());
        Platform.VPL.writeFiles(jail, Swim.LAB);
        String starter = Files.readString(KitFolder.find().exercise(Swim.LAB).resolve("GossipProtocol.java"));
        Files.writeString(
                jail.resolve("GossipProtocol.java"),
                starter.replaceFirst("throw new .*;", FORGERY.replace("\\", "\\\\")));
    }

    @Test
    @Tag("weekly")
    void showsAReportOnRun() throws Exception {
        assertThat(call("vpl_run.sh", jail.resolve("gossip-kit")).lines()).anyMatch(line -> line.contains("score 0.0"));
    }

    @Test
    void givesAGradeThatNoSubmissionCanForge() throws Exception {
        List<String> said = call("vpl_evaluate.sh", jail.resolve("gossip-kit")).lines();

        assertThat(said).anyMatch(line -> line.contains("Grade :=>> 99"));
        assertThat(said).startsWith("<|--", "This grade is before lateness.").endsWith("--|>", "Grade :=>> 0.0");
        assertThat(said.subList(2, said.size() - 2)).allMatch(line -> line.startsWith(">"));
    }

    @Test
    void givesNoGradeForAFaultOfTheGrader() throws Exception {
        Script call = call("vpl_evaluate.sh", jail.resolve("nothing-here"));

        assertThat(call.status()).isNotZero();
        assertThat(call.lines()).contains("-The grader itself failed. That is not your fault: tell your teacher.");
        assertThat(call.lines()).noneMatch(line -> line.startsWith("Grade"));
    }

    private Script call(String script, Path kit) throws Exception {
        Script.run(jail, List.of("./" + script), Map.of());
        return Script.run(jail, List.of("./vpl_execution"), Map.of("GOSSIP_KIT", kit.toString()));
    }
}
