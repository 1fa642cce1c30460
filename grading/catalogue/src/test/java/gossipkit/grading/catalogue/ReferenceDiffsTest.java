package gossipkit.grading.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.MutantModule.Refreshed;
import gossipkit.mutants.FilePatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReferenceDiffsTest {

    private static final KitFolder KIT = new KitFolder(Path.of("../.."));
    private static final Lab LAB = Labs.flagship();
    private static final String HEAD = "--- a/A.java\n+++ b/A.java\n@@\n";
    private static final String FIRST_STAGE = "mutants/stages/swim/without-task-10.diff";
    private static final String NEXT_STAGE = "mutants/stages/swim/without-task-9.diff";

    @TempDir
    private Path root;

    /** Searches for the diffs itself, so it also fails if {@code ReferenceDiffs.FOLDERS} lacks a folder. */
    @ParameterizedTest
    @MethodSource("gossipkit.grading.core.lab.Labs#all")
    void eachDiffOfTheKitsTestsFitsItsReference(Lab lab) throws IOException {
        List<String> names = new ArrayList<>();
        for (String folder :
                List.of("mutants/stages/", "grading/catalogue/src/test/resources/", "grading/src/test/resources/")) {
            Map<String, byte[]> diffs = CodeSources.contents(
                    KIT.root().resolve(folder), path -> path.matches("([^/]+/)?" + lab + "/[^/]+\\.diff"));
            CodeSources.write(diffs, root.resolve(folder));
            diffs.keySet().forEach(path -> names.add(folder + path));
        }

        Refreshed result = refresh(lab, Sources.read(KIT.solution(lab)));

        assertThat(result.stuck()).as("diffs to repair by hand").isEmpty();
        assertThat(result.rewritten())
                .as("run grading/kit mutants --refresh --lab %s", lab)
                .isEmpty();
        assertThat(result.same()).containsExactlyInAnyOrderElementsOf(names);
    }

    @Test
    void aStageIsFittedToTheResultOfTheStageBefore() throws IOException {
        writeStages();

        assertThat(refresh(LAB, Map.of("A.java", "a\nnew\nb\n")).rewritten()).containsExactly(FIRST_STAGE, NEXT_STAGE);

        SortedMap<String, String> files = Sources.read(new KitFolder(root).solution(LAB));
        for (String stage : List.of(FIRST_STAGE, NEXT_STAGE)) {
            files = FilePatch.applyAll(Files.readString(root.resolve(stage)), files);
        }
        assertThat(files).containsEntry("A.java", "a\nnew\nd\n");
    }

    @Test
    void theStagesAfterOneThatNoLongerFitsAreNamedAndKept() throws IOException {
        writeStages();

        Refreshed result = refresh(LAB, Map.of("A.java", "a\nnew\nc\n"));

        assertThat(result.rewritten()).isEmpty();
        assertThat(result.stuck())
                .containsEntry(FIRST_STAGE, "hunk 1 of A.java fits nowhere; edit that file")
                .containsEntry(NEXT_STAGE, "repair without-task-10.diff first");
    }

    private void writeStages() throws IOException {
        Sources.write(Map.of(FIRST_STAGE, HEAD + " a\n-b\n+c\n", NEXT_STAGE, HEAD + " a\n-c\n+d\n"), root);
    }

    private Refreshed refresh(Lab lab, Map<String, String> reference) throws IOException {
        KitFolder copy = new KitFolder(root);
        Sources.write(reference, copy.solution(lab));
        Files.createDirectories(copy.diffs(lab));
        return new KitMutants().refresh(copy, lab);
    }

    @ParameterizedTest
    @ValueSource(strings = {"@@ -1,1 +1,1 @@", "@@"})
    void blankLinesThatAnEditorAddsAtTheEndAreIgnored(String numbers) {
        String diff = "--- a/A.java\n+++ b/A.java\n" + numbers + "\n-one\n+two\n\n \n\t\n";

        assertThat(FilePatch.applyAll(diff, new TreeMap<>(Map.of("A.java", "one\nend\n"))))
                .containsValue("two\nend\n");
    }

    @Test
    void aBlankLastLineOfContextMayBeTrimmed() {
        String diff = "--- a/A.java\n+++ b/A.java\n@@ -1,2 +1,2 @@\n-one\n+two\n";

        assertThat(FilePatch.applyAll(diff, new TreeMap<>(Map.of("A.java", "one\n\nend\n"))))
                .containsValue("two\n\nend\n");
    }
}
