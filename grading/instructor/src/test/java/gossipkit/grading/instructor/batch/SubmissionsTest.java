package gossipkit.grading.instructor.batch;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.search.Submission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SubmissionsTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ada_21_900_GossipProtocol.java ada_LATE_21_901_Probe.java|Canvas|ada_21",
                "ada_21_900_lab.zip ada_21_901_lab-1.zip ada_21_902_notes.pdf|Canvas|ada_21",
                "ada_21_900_a.zip ada_21_901_b.zip bo_22_902_a.zip bo_22_903_b.zip|Canvas|ada_21 bo_22",
                "anon_aB3dE_900_GossipProtocol.java LATE_anon_aB3dE_901_Probe.java|Canvas|anon_aB3dE",
                "de_wit_jo_21_900_GossipProtocol.java de_wit_jo_21_901_Probe.java|Canvas|de_wit_jo_21",
                "pair_7_5120_88001_lab.zip ada_5121_88002_2026_lab.zip|Canvas|ada_5121 pair_7_5120",
                "room_101_5120_88001_GossipProtocol.java room_101_5120_88002_Probe.java|Canvas|room_101_5120",
                "evil_21_900_Grace_22_assignsubmission_file_A.java|Canvas|evil_21",
                "Evil_21_assignsubmission_file_grace_22_900_A.java|Moodle|Evil_21",
                "Pair_7_105_assignsubmission_file_A.java Pair_7_105_assignsubmission_file_B.java|Moodle|Pair_7_105",
                "Default_assignsubmission_file_A.java Default_assignsubmission_file_B.java|Moodle|Default"
            })
    void theFilesOfOneAuthorAreOneSubmission(String files, String platform, String names) throws IOException {
        Submissions found = of(files);

        assertThat(found.all()).extracting(Submission::name).containsExactly(names.split(" "));
        assertThat(found.naming()).isEqualTo("names read as a download from " + platform);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hw_2_3071_Noether.zip hw_2_3072_Born.java",
                "hw_2_3071_GossipProtocol.java hw_2_3072_GossipProtocol.java",
                "hw_2_3071_work.zip hw_2_3072_work.zip hw_3_3073_work.zip Hw_2_3074_work.zip",
                "a_1_301_x.zip a_1_302_y.zip a_1_303_z.zip b_2_304_x.zip b_2_305_y.zip b_2_306_z.zip",
                "hw_2_3071_Noether.zip born.zip turing.zip",
                "lab_2_1_alice.zip"
            })
    void namesThatOnlyLookLikeCanvasStayApart(String files) throws IOException {
        Submissions found = of(files);

        assertThat(found.all()).extracting(Submission::name).containsExactlyInAnyOrder(files.split(" "));
        assertThat(found.naming()).isEqualTo("names read as one submission for each file or folder");
    }

    @Test
    void aFileMayBeAddedToADownloadAndTypedTextIsNoSubmission() throws IOException {
        Submissions found = of("ada_21_900_a.zip bo_22_link.html cy_23_901_1_text.html.zip mailed.zip");

        assertThat(found.naming()).contains("from Canvas (2)", "each file or folder (1)");
        assertThat(found.leftOut()).containsExactly("bo_22_link.html");
    }

    @Test
    void oneFileHasTheNameThatItHasInItsFolder() throws IOException {
        of("hw_2_3071_Noether.zip hw_2_3072_Born.zip");

        assertThat(Submissions.single(folder.resolve("hw_2_3072_Born.zip").toString())
                        .name())
                .isEqualTo("hw_2_3072_Born.zip");
    }

    @Test
    void ofTwoUploadsWithOneNameTheLaterKeepsIt() throws IOException {
        Submission ada = of("ada_21_999_a.zip ada_LATE_21_1000_a.zip bo_22_5000_a.zip cy_23_5001_a.zip")
                .all()
                .get(0);

        assertThat(ada.uploads()).hasSize(2).containsEntry("a.zip", folder.resolve("ada_LATE_21_1000_a.zip"));
    }

    private Submissions of(String files) throws IOException {
        for (String file : files.split(" ")) {
            Files.createFile(folder.resolve(file));
        }
        return Submissions.in(folder, folder.resolveSibling("grades"));
    }
}
