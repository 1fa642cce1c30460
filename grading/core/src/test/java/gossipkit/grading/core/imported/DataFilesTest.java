package gossipkit.grading.core.imported;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.OutputFolder;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataFilesTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "src/main/java/, src/test/java/, src/main/java/, false",
        "src/main/java/, src/test/java/, src/main/java/app/, false",
        "src/, test/, src/, false",
        "flat/, flat/, flat/, false",
        "src/, test/, test/, true",
        "src/, test/, cases/, true"
    })
    void aFileThatATestOnlyNamesIsDataUnlessItLiesWithTheReference(
            String ofCode, String ofTests, String ofNamed, boolean isData) throws IOException {
        OutputFolder.writeFile(folder.resolve(ofCode + "Dial.java"), "class Dial {}");
        OutputFolder.writeFile(folder.resolve(ofNamed + "Menu.java"), "class Menu {}");
        OutputFolder.writeFile(folder.resolve(ofTests + "DialTest.java"), """
                class DialTest {
                    String[] files = {"Dial.java", "Menu.java"};
                    @org.junit.jupiter.api.Test void turns() { new Dial(); }
                }""");

        assertThat(DataFiles.javaAmong(CodeSources.filesIn(folder)))
                .containsExactly(isData ? new String[] {ofNamed + "Menu.java"} : new String[0]);
    }
}
