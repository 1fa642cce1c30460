package gossipkit.grading.instructor.clones;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.core.search.StarterCode;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.gradebook.handin.SubmissionDownload;
import gossipkit.grading.gradebook.marking.Schemes;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.report.marking.MarkingScheme;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.DeflaterOutputStream;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectInserter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who is to blame if a clone cannot be read. The objects are written here, since git refuses to write damaged ones. */
class ClonedSubmissionTest {
    private static final String SIGNED =
            "\nauthor A <a@uni.example> 1 +0000\ncommitter A <a@uni.example> 1 +0000\n\nWork";
    private final Lab lab = CourseLabs.of("versions", "deadline: 2027-03-01 23:59 CET, late: {perDay: 10}");

    @TempDir
    private Path git;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBugOfTheKitIsTheGradersFaultWithItsMessage(boolean atDeadline) throws IOException {
        checkOut("tree " + store(Constants.OBJ_TREE, "") + SIGNED);

        // The missing record of shared commits stands for a bug.
        checkOut(
                "tree " + store(Constants.OBJ_TREE, "") + "\nparent " + Files.readString(git.resolve("HEAD")) + SIGNED);
        Ungradable why = refusal(null, atDeadline);

        assertThat(why.verdict()).isEqualTo(Verdict.GRADER_ERROR);
        assertThat(why.reason()).contains("SharedCommits").doesNotContain("clone it again");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "tree x", "tree %s\n\nNo author", "tree %s" + SIGNED})
    void aDamagedCommitOrTreeIsTheSubmissionsDefect(String commit) throws IOException {
        checkOut(commit.formatted(store(Constants.OBJ_TREE, "100644 cut short")));

        Ungradable why = refusal(new SharedCommits(List.of()), false);

        assertThat(why.verdict()).isEqualTo(Verdict.UNREADABLE);
        assertThat(why.reason()).contains("the repository cannot be read", "clone it again");
    }

    @Test
    void aCommitThatIsItsOwnAncestorIsTheSubmissionsDefect() throws IOException {
        String forged = "a".repeat(40);
        String id =
                store(Constants.OBJ_COMMIT, "tree " + store(Constants.OBJ_TREE, "") + "\nparent " + forged + SIGNED);
        Files.move(
                git.resolve("objects").resolve(id.substring(0, 2)).resolve(id.substring(2)),
                Files.createDirectories(git.resolve("objects/aa")).resolve(forged.substring(2)));
        Files.writeString(git.resolve("HEAD"), forged);

        assertThat(refusal(new SharedCommits(List.of()), false).reason()).contains("its own ancestor");
    }

    private Ungradable refusal(SharedCommits shared, boolean atDeadline) {
        Submission bare = new Submission("ann", Optional.empty(), "ann", new TreeMap<>(Map.of("ann", git)));
        Gradebook empty = new Gradebook(
                Roster.of(List.of()),
                Optional.empty(),
                List.of(),
                SubmissionDownload.ofEntry(git),
                Schemes.plain(MarkingScheme.Work.CODE));
        GradedCodeHasher code = new GradedCodeHasher(lab, new StarterCode(List.of()), true, false);
        Submission read = new ClonedSubmission(bare, lab.terms(), atDeadline, code, empty, shared).read();
        return assertThrows(Ungradable.class, () -> read.read(lab));
    }

    private void checkOut(String commit) throws IOException {
        Files.writeString(git.resolve("HEAD"), store(Constants.OBJ_COMMIT, commit));
    }

    private String store(int type, String text) throws IOException {
        String id = new ObjectInserter.Formatter()
                .idFor(type, Constants.encode(text))
                .name();
        Path folder = Files.createDirectories(git.resolve("objects").resolve(id.substring(0, 2)));
        try (OutputStream out = new DeflaterOutputStream(Files.newOutputStream(folder.resolve(id.substring(2))))) {
            out.write(Constants.encode(Constants.typeString(type) + " " + text.length() + "\0" + text));
        }
        return id;
    }
}
