package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LabBackupsTest {

    @Test
    void eachCopyThatDiffersIsKeptOnce(@TempDir Path labs) throws IOException {
        LabBackups backups = new LabBackups(labs.resolve("toll"));

        for (String text : List.of("edited", "plain", "plain", "edited", "edited again", "plain")) {
            OutputFolder.writeFile(labs.resolve("toll/project/Toll.java"), text);
            backups.moveLabHere();
        }

        assertThat(backups.newest().resolve("project/Toll.java")).hasContent("plain");
        assertThat(CodeSources.filesIn(labs).values())
                .map(TextFile::read)
                .containsExactlyInAnyOrder("edited", "plain", "edited again", "plain");
    }
}
