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
import gossipkit.grading.gradebook.ledger.Authors;
import gossipkit.grading.gradebook.ledger.Policy;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.reading.CodeReader;
import gossipkit.grading.gradebook.reading.Origins;
import gossipkit.grading.gradebook.reading.Schemes;
import gossipkit.grading.gradebook.reading.SubmissionAuthors;
import gossipkit.grading.gradebook.reading.SubmissionDownload;
import gossipkit.grading.report.marking.MarkingScheme;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.zip.DeflaterOutputStream;
import org.assertj.core.api.Assertions;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectInserter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who is to blame if a clone cannot be read. The objects are written here, since git refuses to write damaged ones. */
class CloneReaderTest {
    private static final String SIGNED =
            "\nauthor A <a@uni.example> 1 +0000\ncommitter A <a@uni.example> 1 +0000\n\nWork";
    private final Lab lab = CourseLabs.of("versions", "deadline: 2027-03-01 23:59 CET, late: {perDay: 10}");

    @TempDir
    private Path git;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBugOfTheKitIsTheGradersFaultWithItsMessage(boolean atDeadline) throws IOException {
        checkOut("tree " + store(Constants.OBJ_TREE, "") + SIGNED);

        checkOut(
                "tree " + store(Constants.OBJ_TREE, "") + "\nparent " + Files.readString(git.resolve("HEAD")) + SIGNED);
        Ungradable why = refusal(
                () -> {
                    throw new IllegalStateException("a bug");
                },
                atDeadline);

        assertThat(why.verdict()).isEqualTo(Verdict.GRADER_ERROR);
        assertThat(why.reason()).contains("a bug").doesNotContain("clone it again");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "tree x", "tree %s\n\nNo author", "tree %s" + SIGNED})
    void aDamagedCommitOrTreeIsTheSubmissionsDefect(String commit) throws IOException {
        checkOut(commit.formatted(store(Constants.OBJ_TREE, "100644 cut short")));

        Ungradable why = refusal(this::code, false);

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

        assertThat(refusal(this::code, false).reason()).contains("its own ancestor");
    }

    private LabCode code() {
        return new LabCode(new GradedCodeHasher(lab, new StarterCode(List.of()), true, false), _ -> false);
    }

    private Ungradable refusal(Supplier<LabCode> code, boolean atDeadline) {
        Submission bare = new Submission("ann", Optional.empty(), "ann", new TreeMap<>(Map.of("ann", git)));
        CloneReader reader = new CloneReader(
                Map.of("ann", Clone.of(bare)),
                new SubmissionAuthors(
                        Roster.of(List.of()), List.of(), SubmissionDownload.ofEntry(git), Origins.UNKNOWN),
                HandoutHistory.read(git, List.of(), Assertions::fail),
                Policy.of(Schemes.plain(MarkingScheme.Work.CODE), lab.terms(), false, atDeadline),
                code,
                new SeenCommits(git, Instant.EPOCH));
        CodeReader.Reading reading = reader.read("ann", new Authors(List.of()), Optional.empty());
        Submission read = reading.submission();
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
