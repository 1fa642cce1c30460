package gossipkit.grading.instructor.batch;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.fixtures.Swim;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No score comes from a file that is damaged, or from a submission that is gone. */
class KeptGradesTest {

    private final List<String> notices = new ArrayList<>();

    @TempDir
    private Path submissions;

    @TempDir
    private Path out;

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "null", "[]", "{\"report\":null,\"millis\":1}", "{\"sha256\":\"", "\0\0\0"})
    @Tag("ci")
    void aDamagedGradeIsNamedAndGradedAgain(String content) throws IOException {
        handIn("ada", "hers");
        run();
        Path file = Files.writeString(kept().get(0), content);

        assertThat(run().gradedNow()).hasSize(1);
        assertThat(run().gradedNow()).isEmpty();

        assertThat(notices).containsExactly(file + " is damaged or was edited: grading ada again");
    }

    @Test
    void anEditedVerdictIsNotBelieved() throws IOException {
        handIn("ada", "hers");
        run();
        Path file = kept().get(0);
        Files.writeString(file, Files.readString(file).replace("NOT_COMPILED", "GRADED"));

        assertThat(run().grades()).extracting(Grade::verdict).containsExactly(Verdict.NOT_COMPILED);
        assertThat(notices).singleElement().asString().startsWith(file + " is damaged or was edited");
    }

    @Test
    void aCopyOfAnotherGradeIsNotBelieved() throws IOException {
        handIn("ada", "hers");
        handIn("ben", "his");
        run();
        Files.copy(kept().get(0), kept().get(1), StandardCopyOption.REPLACE_EXISTING);

        assertThat(run().gradedNow()).hasSize(1);
        assertThat(notices).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void gradesOfAnotherVersionAreGradedAgainWithOneNotice(boolean otherHashOfSources) throws IOException {
        handIn("ada", "hers");
        handIn("ben", "his");
        run();
        for (Path file : kept()) {
            String older = file.getFileName().toString().replaceFirst("-[0-9a-f]{16}-", "-0123456789abcdef-");
            if (otherHashOfSources) {
                older = "f".repeat(16) + older.substring(16);
            }
            Files.writeString(Files.move(file, file.resolveSibling(older)), "{\"report\":{\"kit\":\"1.0.0\"}}");
        }

        assertThat(run().gradedNow()).hasSize(2);
        handIn("cem", "new");
        assertThat(run().gradedNow()).hasSize(1);

        assertThat(notices)
                .singleElement()
                .asString()
                .endsWith("another version of the kit or of its checks: grading the submissions again");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ada", "ben"})
    void aTwinThatVanishesHasNoScoreAndTheOtherHasItsOwn(String gone) throws IOException {
        handIn("ada", "the same");
        handIn("ben", "the same");

        BatchResult result = run(() -> remove(gone));

        assertThat(result.grades())
                .hasSize(2)
                .allSatisfy(grade -> assertThat(grade.verdict())
                        .isEqualTo(grade.name().equals(gone) ? Verdict.GRADER_ERROR : Verdict.NOT_COMPILED));
        assertThat(out.resolve("grades.csv")).content().contains(gone + ",,", "was removed or became unreadable");
    }

    @Test
    void aSubmissionThatVanishesLeavesNothingKept() throws IOException {
        handIn("ada", "hers");

        assertThat(run(() -> remove("ada")).faults()).isOne();
        assertThat(kept()).isEmpty();
    }

    private void handIn(String name, String text) throws IOException {
        Files.writeString(Files.createDirectory(submissions.resolve(name)).resolve(Swim.FILE), text);
    }

    private void remove(String name) {
        try {
            Files.delete(submissions.resolve(name).resolve(Swim.FILE));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<Path> kept() throws IOException {
        try (Stream<Path> files = Files.list(out.resolve("kept"))) {
            return files.sorted().toList();
        }
    }

    private BatchResult run() {
        return run(() -> {});
    }

    /** @param meanwhile happens after the batch has read all submissions, and before it grades any */
    private BatchResult run(Runnable meanwhile) {
        Graders graders = (jobs, answers) -> {
            meanwhile.run();
            FakeBatch.inThisProcess(text -> {}).grade(jobs, answers);
        };
        return FakeBatch.run(FakeBatch.order(submissions, out), graders, notices::add);
    }
}
