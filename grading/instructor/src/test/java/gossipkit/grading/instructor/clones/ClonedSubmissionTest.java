package gossipkit.grading.instructor.clones;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.gradebook.handin.HandInTracker;
import gossipkit.grading.gradebook.handin.SubmissionAuthors;
import gossipkit.grading.gradebook.handin.SubmissionDownload;
import gossipkit.grading.gradebook.marking.Adjustments;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.platform.RowLearnerMatcher;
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

        // The missing tracker stands for a bug.
        Ungradable why = refusal(null, atDeadline);

        assertThat(why.verdict()).isEqualTo(Verdict.GRADER_ERROR);
        assertThat(why.reason()).contains(".handIns").doesNotContain("clone it again");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "tree x", "tree %s\n\nNo author", "tree %s" + SIGNED})
    void aDamagedCommitOrTreeIsTheSubmissionsDefect(String commit) throws IOException {
        checkOut(commit.formatted(store(Constants.OBJ_TREE, "100644 cut short")));

        Ungradable why = refusal(emptyTracker(), false);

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

        assertThat(refusal(emptyTracker(), false).reason()).contains("its own ancestor");
    }

    private HandInTracker emptyTracker() {
        Roster nobody = Roster.of(List.of());
        SubmissionAuthors authors = new SubmissionAuthors(nobody, List.of(), SubmissionDownload.ofEntry(git));
        Adjustments none = new Adjustments(table -> new RowLearnerMatcher(nobody, table, authors::matchOf));
        return new HandInTracker(nobody, authors, none, LatePolicy.DEFAULT);
    }

    private Ungradable refusal(HandInTracker handIns, boolean atDeadline) {
        Submission bare = new Submission("ann", Optional.empty(), "ann", new TreeMap<>(Map.of("ann", git)));
        Submission read = new ClonedSubmission(
                        bare,
                        lab.terms(),
                        new GradedCodeHasher(lab, true, false),
                        handIns,
                        new SharedCommits(List.of()))
                .read(atDeadline);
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
