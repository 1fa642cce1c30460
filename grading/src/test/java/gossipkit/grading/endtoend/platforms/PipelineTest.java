package gossipkit.grading.endtoend.platforms;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.instructor.publish.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What runs in learners' own repositories. */
class PipelineTest {

    @TempDir
    private Path repository;

    @Test
    void githubReadsItsWorkflowWhereItLies() throws IOException {
        assertThat(Platform.GITHUB.write(Checkout.KIT, repository, Swim.LAB, Optional.empty()))
                .containsExactly(".github/workflows/grade.yml");

        assertThat(Files.readString(repository.resolve(".github/workflows/grade.yml")))
                .contains("grading/kit grade exercise --isolation process", "GITHUB_STEP_SUMMARY");
    }

    @Test
    void gitlabReadsItsPipelineWhereItLies() throws IOException {
        assertThat(Platform.GITLAB.write(Checkout.KIT, repository, Swim.LAB, Optional.empty()))
                .containsExactly(".gitlab-ci.yml");

        assertThat(Files.readString(repository.resolve(".gitlab-ci.yml")))
                .contains("grading/kit grade exercise --isolation process", "junit.xml");
    }

    @Test
    void aWorkflowGradesTheLabThatItWasWrittenFor() {
        Platform.GITHUB.write(Checkout.KIT, repository, Labs.of("rumour"), Optional.empty());

        assertThat(repository.resolve(".github/workflows/grade.yml")).content().contains("grading/kit grade rumour ");
    }
}
