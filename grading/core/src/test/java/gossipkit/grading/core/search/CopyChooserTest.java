package gossipkit.grading.core.search;

import static gossipkit.grading.core.submission.HandIn.LAB;
import static gossipkit.grading.core.submission.HandIn.gate;
import static gossipkit.grading.core.submission.HandIn.graded;
import static gossipkit.grading.core.submission.HandIn.passedOver;
import static gossipkit.grading.core.submission.HandIn.starter;
import static gossipkit.grading.core.submission.HandIn.zipOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.entry;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.submission.HandIn;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which file of a submission is graded. */
class CopyChooserTest {

    private static final String MEANT = gate("int meant;");
    private static final String OTHER = gate("int other;");
    private static final String IN_KIT = "kit/exercise/src/main/java/gossipkit/exercise/seal/Gate.java";

    @TempDir
    private Path folder;

    private HandIn handIn;

    @BeforeEach
    void anEmptySubmission() {
        handIn = new HandIn(folder.resolve("kim"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Gate (3).java",
                "Gate-12.java",
                "gate.java",
                "GATE.JAVA",
                "Gate.java.txt",
                "Gate.txt",
                "Gate.java.java",
                "Gate.java (1)",
                "Gate",
                "homework 7.java",
                "Übung/最終.java"
            })
    void theFileThatDeclaresTheClassCountsWhateverItsName(String name) throws Exception {
        SubjectSources sources = handIn.with(name, MEANT)
                .with("notes.txt", "My class Gate is done.")
                .read();

        assertThat(sources.files()).containsOnly(entry("Gate.java", MEANT));
        assertThat(graded(sources)).isEqualTo(name);
        assertThat(SubjectFinder.at(handIn.folder().resolve(name)).files()).isEqualTo(sources.files());
    }

    @Test
    void aCommentAStringOrANestedClassDeclaresNothing() throws Exception {
        handIn.with("Notes.java", "// class Gate {}\n/* class Gate */ class Notes { class Gate {} }")
                .with(
                        "Texts.java",
                        "class Texts { char c = '}'; String s = \"} class Gate {\", t = \"\"\"\n} class Gate\"\"\"; }")
                .with("report.pdf", "%PDF");

        assertThat(handIn.refusal().reason())
                .isEqualTo("no Gate.java in kim: hand in the file of that name."
                        + " No other file declares the class; found: Notes.java, Texts.java, report.pdf");
    }

    @Test
    void aJarWithoutSourcesIsToldSo() throws Exception {
        handIn.with("seal.jar", zipOf("gossipkit/exercise/seal/Gate.class", ""));

        assertThat(handIn.refusal().reason()).endsWith("only the compiled .class file: hand in the source");
    }

    @Test
    void copiesThatDifferOnlyInLayoutAndCommentsAreOne() throws Exception {
        handIn.with("a/Gate.java", MEANT).with("b/Gate.java", "// Monday\r\n" + MEANT.replace("{ ", "{\r\n\t"));

        assertThat(passedOver(handIn.read())).containsOnly(entry("b/Gate.java", "it has the same code as a/Gate.java"));
    }

    @Test
    void differentCopiesAreBothNamedAndHaveNoScore() throws Exception {
        Ungradable why =
                handIn.with("mon/Gate.java", OTHER).with("tue/Gate.java", MEANT).refusal();

        assertThat(why.verdict()).isEqualTo(Verdict.AMBIGUOUS);
        assertThat(why.reason()).contains("mon/Gate.java, tue/Gate.java");
    }

    @Test
    void equalCopiesWithDifferentHelpersAreDifferent() throws Exception {
        handIn.with("a/Gate.java", gate("Tokens t;")).with("a/Tokens.java", HandIn.PACKAGE + "class Tokens { int a; }");
        handIn.with("b/Gate.java", gate("Tokens t;")).with("b/Tokens.java", HandIn.PACKAGE + "class Tokens { int b; }");

        assertThat(handIn.refusal().verdict()).isEqualTo(Verdict.AMBIGUOUS);
    }

    @ParameterizedTest
    @CsvSource({
        "Gate.java, Gate - Copy.java",
        "Gate.java, Gate (1).java",
        "Gate.java, Gate 2.java",
        "Gate.java, Gate.java~",
        "Gate (1).java, Gate.java.bak",
        "Gate (10).java, Gate (9).java",
        "work/Gate.java, backup/Gate.java",
        "try-2/Gate.java, try-1/Gate.java",
        "src/gossipkit/exercise/seal/Gate.java, Gate.java",
        IN_KIT + ", kit/Gate.java"
    })
    void ofTwoDifferentCopiesInAProjectTheOneThatIsMeantCounts(String meant, String other) throws Exception {
        SubjectSources sources = handIn.with(meant, MEANT).with(other, OTHER).read();

        assertThat(sources.files()).containsOnly(entry("Gate.java", MEANT));
        assertThat(passedOver(sources)).containsOnlyKeys(other);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kit/Gate.java", "Gate - Copy.java", "kit/solution/mine.txt", "old/Gate (1).java"})
    void theStarterLosesAgainstAnyOtherCopy(String other) throws Exception {
        SubjectSources sources =
                handIn.with(IN_KIT, starter()).with(other, MEANT).read();

        assertThat(graded(sources)).isEqualTo(other);
        assertThat(passedOver(sources)).containsOnly(entry(IN_KIT, "it is the starter, as it was handed out"));
    }

    @Test
    void theStarterLosesAgainstACopyInAnArchive() throws Exception {
        handIn.with("Gate.java", starter()).with("done.zip", zipOf("Gate.java", MEANT));

        assertThat(graded(handIn.read())).isEqualTo("done.zip/Gate.java");
    }

    @Test
    void theStarterAloneIsGradedAndTheKitsOwnFilesAreNoCopies() throws Exception {
        handIn.with(IN_KIT, starter()).with("kit/mutants/variants/seal/one/Gate.java", OTHER);
        handIn.with("kit/grading/a/exercise/src/main/java/gossipkit/Template.java", "")
                .with("kit/grading/z/Gate.java", OTHER);

        assertThat(graded(handIn.read())).isEqualTo(IN_KIT);
        assertThat(passedOver(handIn.read())).isEmpty();
    }

    @Test
    void theStarterOfEachLabIsKnownAndItsReferenceIsNone() throws IOException {
        KitFolder kit = Checkout.KIT;
        for (Lab lab : Labs.all()) {
            for (Part part : lab.parts()) {
                WantedClass wanted = WantedClass.of(lab, part);
                assertThat(wanted.isWrittenIn(file(kit.exercise(lab), part)))
                        .as(part.file())
                        .isFalse();
                assertThat(wanted.isWrittenIn(file(kit.solution(lab), part)))
                        .as(part.file())
                        .isTrue();
            }
        }
    }

    private static SourceFile file(Path folder, Part part) throws IOException {
        return new SourceFile(part.file(), null, 0, SourceOutline.of(Files.readString(folder.resolve(part.file()))));
    }

    @Test
    void ofAWholeKitTheLabThatWasWorkedOnIsGraded() throws Exception {
        Lab flagship = Labs.flagship();
        Path untouched =
                Checkout.KIT.exercise(flagship).resolve(flagship.exercise().file());
        handIn.with(IN_KIT, MEANT)
                .with("kit/" + KitFolder.placeOf(flagship) + "/GossipProtocol.java", Files.readString(untouched));

        assertThat(SubjectFinder.at(handIn.folder()).lab()).isEqualTo(LAB);
    }

    @Test
    void aClassThatWasGivenToBeChangedLosesLikeAStarter() throws Exception {
        handIn.with("Gate.java", OTHER).with("Gate (1).java", MEANT);

        assertThat(graded(handIn.submission().readChanged(LAB, OTHER))).isEqualTo("Gate (1).java");
    }

    @ParameterizedTest
    @CsvSource({
        "Gate.java, Gate (1).java",
        "lab.zip, lab (1).zip",
        "lab-7.zip, lab-7-1.jar",
        "Gate (9).java, Gate (10).java"
    })
    void inMoodleTheLaterUploadCountsWhateverTheFileTimesSay(String earlier, String later) throws Exception {
        HandIn moodle = new HandIn(folder.resolve("Kim Lee_77_assignsubmission_file"));
        upload(moodle, earlier, OTHER);
        upload(moodle, later, MEANT);
        Files.setLastModifiedTime(moodle.folder().resolve(later), FileTime.fromMillis(0));

        assertThat(moodle.read().files()).containsOnly(entry("Gate.java", MEANT));
        assertThat(passedOver(moodle.read())).hasSize(1).containsValue("a later upload counts");
        assertThat(SubjectFinder.at(moodle.folder()).files()).containsOnly(entry("Gate.java", MEANT));
    }

    @ParameterizedTest
    @CsvSource({
        "kim_77_999_v2.zip, kim_77_1000_final.zip",
        "kim_77_501_Gate.java, kim_77_502_all.zip",
        "kim_77_501_all.zip, kim_77_502_Gate_fixed.java"
    })
    void inCanvasTheUploadWithTheHigherNumberCounts(String earlier, String later) throws Exception {
        upload(handIn, earlier, OTHER);
        upload(handIn, later, MEANT);

        assertThat(handIn.fromCanvas(earlier, later).read(LAB).files()).containsOnly(entry("Gate.java", MEANT));
    }

    @Test
    void aLaterUploadThatIsDamagedIsNotReplacedByTheEarlier() throws Exception {
        handIn.with("kim_77_501_lab.zip", zipOf("Gate.java", OTHER)).with("kim_77_502_lab-1.zip", "PK\u0003\u0004");
        Submission both = handIn.fromCanvas("kim_77_501_lab.zip", "kim_77_502_lab-1.zip");

        assertThat(catchThrowableOfType(Ungradable.class, () -> both.read(LAB)).reason())
                .isEqualTo("lab-1.zip in kim_77 is damaged: pack your sources again");
    }

    @Test
    void anotherUploadThatCannotBeOpenedIsOnlyNamed() throws Exception {
        handIn.with("kim_77_501_Gate.java", MEANT).with("kim_77_502_essay.rar", "Rar!");

        SubjectSources sources = handIn.fromCanvas("kim_77_501_Gate.java", "kim_77_502_essay.rar")
                .read(LAB);

        assertThat(passedOver(sources)).containsOnlyKeys("essay.rar");
    }

    @Test
    void theStarterBesideAnArchiveThatCannotBeOpenedHasNoScore() throws Exception {
        handIn.with("Gate.java", starter()).with("done.rar", "Rar!");

        assertThat(handIn.refusal().verdict()).isEqualTo(Verdict.UNREADABLE);
    }

    @Test
    void aSubmissionThatIsGoneIsTheMachinesFault() {
        assertThat(handIn.refusal().verdict()).isEqualTo(Verdict.GRADER_ERROR);
        assertThat(handIn.refusal().reason()).isEqualTo("kim cannot be read: no such file or directory");
    }

    private static void upload(HandIn to, String name, String text) throws IOException {
        if (name.endsWith(".java")) {
            to.with(name, text);
        } else {
            to.with(name, zipOf("src/Gate.java", text));
        }
    }
}
