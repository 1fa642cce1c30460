package gossipkit.grading.gradebook.reading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SubmittedLabDetectorTest {

    private static final Lab RUMOUR = Labs.of("rumour");
    private static final Lab VERSIONS = Labs.of("versions");

    @TempDir
    private Path folder;

    @Test
    void oneStraySubmissionDoesNotHideTheLabOfTheOthers() {
        solved(VERSIONS, "ada", "bo", "cy");
        solved(RUMOUR, "di");
        write("ed.zip", "damaged");

        assertThat(classes().find()).isEqualTo(VERSIONS);
    }

    @Test
    void startersOfOtherLabsDoNotCount() throws Ungradable {
        solved(RUMOUR, "ada");
        new Subjects().starter(Labs.flagship()).sources().files().forEach((file, text) -> write("ada/" + file, text));

        assertThat(classes().find()).isEqualTo(RUMOUR);
    }

    @Test
    void aMixedClassNeedsTheOption() {
        solved(VERSIONS, "ada", "bo");
        solved(RUMOUR, "cy");

        assertThatThrownBy(classes()::find)
                .isInstanceOf(UsageError.class)
                .hasMessageContainingAll("versions 2, rumour 1", "--lab");
        assertThat(classes().confirm(RUMOUR)).isEqualTo(RUMOUR);
    }

    @Test
    void aLabThatNobodyHasIsRefusedWithTheOneThatTheyHave() {
        solved(VERSIONS, "ada");
        write("bo.zip", "damaged");

        assertThatThrownBy(() -> classes().confirm(RUMOUR))
                .isInstanceOf(UsageError.class)
                .hasMessageContainingAll("class of the lab rumour", "no marks", "use --lab versions");
    }

    @Test
    void aFolderOfOtherWorkIsRefused() {
        write("ada/essay.pdf", "text");

        assertThatThrownBy(classes()::find).hasMessageContaining("--lab");
        assertThatThrownBy(() -> classes().confirm(RUMOUR)).hasMessageContainingAll("no marks", "essay.pdf");
    }

    @Test
    void whatCannotBeOpenedSaysNothingAgainstALab() {
        write("ada.zip", "damaged");

        assertThat(classes().confirm(RUMOUR)).isEqualTo(RUMOUR);
    }

    @Test
    void testsShowTheirLabByTheirPackage() {
        write("ada/MyTest.java", "package gossipkit.exercise.versions; import org.junit.Test; class MyTest {}");
        SubmittedLabDetector tests = new SubmittedLabDetector(classes().submissions(), true);

        assertThat(tests.find()).isEqualTo(VERSIONS);
        assertThatThrownBy(() -> tests.confirm(RUMOUR)).hasMessageContaining("use --lab versions");
    }

    private void solved(Lab lab, String... learners) {
        String type = lab.exercise().className();
        Stream.of(learners).forEach(learner -> write(learner + "/" + type + ".java", "class " + type + " {}"));
    }

    private void write(String file, String text) {
        OutputFolder.writeFile(folder.resolve("in").resolve(file), text);
    }

    private SubmittedLabDetector classes() {
        return new SubmittedLabDetector(
                SubmissionDownload.in(folder.resolve("in"), Optional.empty()).submissions(), false);
    }
}
