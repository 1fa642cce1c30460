package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subjects;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The real script and the real processes, where no path is plain ASCII. */
@Tag("weekly")
@EnabledOnOs(OS.LINUX)
class AnyPathTest {

    @Test
    void aRightClassGetsItsPointsInAnyFolderAndALocaleThatIsNotInstalled() throws Exception {
        assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")), "file names are not UTF-8 here");
        try (TemporaryFolder folder = TemporaryFolder.createForAll("paths")) {
            Path top = Files.createDirectory(folder.path().resolve("Été 2027 (試験) 100% #1"));
            KitRun.of("handout", top.resolve("kit"), "--lab", "versions").ending(0);
            new Subjects().find("solution:versions").files().forEach(new OutputFolder(top.resolve("Zoë"))::write);
            String item = Labs.of("versions").items().get(0).id();
            ProcessBuilder builder = new ProcessBuilder(
                            "kit/grading/kit", "grade", "Zoë", "--unsafe", "--task", item, "--out", "Résumé")
                    .directory(top.toFile())
                    .redirectErrorStream(true);
            builder.environment().keySet().retainAll(List.of("PATH"));
            builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
            builder.environment().put("LANG", "xx_XX.UTF-8");
            builder.environment()
                    .put("TMPDIR", Files.createDirectory(top.resolve("tmp ß")).toString());

            Process kit = builder.start();

            String said = new String(kit.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(kit.waitFor()).as(said).isZero();
            assertThat(top.resolve("Résumé/report.json"))
                    .content(StandardCharsets.UTF_8)
                    .contains("\"subject\": \"Zo\\u00EB\"", "\"verdict\": \"GRADED\"");
            assertThat(top.resolve("tmp ß")).isEmptyDirectory();
        }
    }
}
