package gossipkit.grading.instructor.review;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.quiz.QuizFiles;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each lab of this kit passes those parts of {@code kit verify} that compare its files. */
class LabsReviewTest {

    private static final KitFolder KIT = Checkout.KIT;
    private static final String LABS = "gossipkit.grading.core.lab.Labs#all";
    private static final String COURSE = "gossipkit.grading.core.fixtures.Checkout#labsOfTheCourse";

    /** How many bugs of each hunt are graded here. {@code kit verify} grades all. */
    private static final int BUGS_GRADED = 2;

    static Stream<Lab> labs() {
        return Checkout.chosenLabs();
    }

    @ParameterizedTest
    @MethodSource(LABS)
    void theCardFitsTheChecks(Lab lab) {
        assertThat(CheckClassesReview.review(KIT, lab).flaws()).isEmpty();
        assertThat(LabYamlReview.review(KIT, CheckCatalogue.of(lab)).flaws()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource(LABS)
    void instructionsAndStarterFitTheCard(Lab lab) {
        assertThat(InstructionsReview.review(KIT, lab, Optional.of(CheckCatalogue.of(lab)))
                        .flaws())
                .isEmpty();
        assertThat(StarterReview.review(KIT, lab).flaws()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource(LABS)
    void theQuizFitsItsAnswers(Lab lab) {
        assertThat(QuizReview.review(KIT, lab).flaws()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource(COURSE)
    void aLabOfTheCourseHasTheOptionalPartsToo(Lab lab) {
        assertThat(new QuizFiles(KIT, lab).page()).exists();
        assertThat(new DebriefReview(Equipment.ofKit(), lab).flawsOfThePage()).isEmpty();
        assertThat(KIT.instructions(lab).resolve("README.md")).content().contains("@Test", " to pass, and ");
    }

    /** Examples in Java run here. Examples in a lab's own notation need a test that reads them, which Maven runs. */
    @ParameterizedTest
    @MethodSource(LABS)
    void theWorkedExamplesOfEachLabAreRunOnItsReference(Lab lab) {
        if (WorkedExamples.testOf(LabFileText.read(KIT.instructions(lab).resolve("README.md")), lab)
                .isPresent()) {
            assertThat(UnitTestsReview.review(KIT, lab).flaws()).isEmpty();
        } else {
            String folder = lab.equals(Labs.flagship())
                    ? "grading/src/test/java/gossipkit/grading/endtoend/manual"
                    : "solution/src/test/java/gossipkit/solution/" + lab;
            assertThat(KIT.root().resolve(folder).resolve("WorkedExamplesTest.java"))
                    .content(StandardCharsets.UTF_8)
                    .contains("../exercise/" + lab, "README.md")
                    .doesNotContain("@Disabled");
        }
    }

    @ParameterizedTest
    @MethodSource("labs")
    @Tag("weekly")
    void theReferencePrintsEachAnswerOfTheDebrief(Lab lab) {
        assertThat(new DebriefReview(Equipment.ofKit(), lab).review().flaws()).isEmpty();
    }

    @Test
    @Tag("weekly")
    void eachExampleTestWorksAsALearnersTest() {
        Subjects subjects = new Subjects(KIT);
        try (IsolatedTests isolated = IsolatedTests.start()) {
            assertThat(Labs.all())
                    .flatMap(lab -> new ExampleTestReview(subjects, lab)
                            .review(isolated)
                            .flaws())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource(LABS)
    @Tag("ci")
    void aBugOfTheHuntFailsTheItemOfItsMutant(Lab lab) {
        assertThat(new HuntReview(Equipment.ofKit(), lab)
                        .review(BUGS_GRADED, what -> {})
                        .flaws())
                .isEmpty();
    }
}
