package gossipkit.grading.instructor.exam;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.engine.KillSwitch;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Sources;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.mutation.Samples;
import gossipkit.grading.mutation.fixtures.Browser;
import gossipkit.tests.viva.Scene;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("ci")
class VivaTest {

    private static final Subjects SUBJECTS = new Subjects();
    private static IsolatedSubjects isolated;
    private static Examiner ofRumour;
    private static Viva viva;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() throws Ungradable {
        isolated = IsolatedSubjects.start();
        ofRumour = examiner(Labs.of("rumour"));
        viva = ofRumour.examine(SUBJECTS.find("solution:rumour"), 1);
    }

    @AfterAll
    static void stop() {
        isolated.close();
    }

    /** {@code -Dlab=LAB} chooses another lab than the flagship. */
    static Stream<Lab> labsWithAViva() {
        return Checkout.chosenLabsOr("swim").filter(lab -> !Examiner.scenes(lab).isEmpty());
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("labsWithAViva")
    @Tag("weekly")
    void anotherRightImplementationGetsFiveQuestionsWithFourDifferentAnswers(Lab lab) throws Ungradable {
        SubjectSources sources =
                Samples.variants(lab, KitFolder.find(), SUBJECTS).get(0);

        assertThat(examiner(lab).examine(sources, 1).questions()).hasSize(5).allSatisfy(question -> {
            assertThat(question.answers())
                    .hasSize(4)
                    .extracting(answer -> answer.run().text())
                    .doesNotHaveDuplicates();
            assertThat(question.lines())
                    .hasSize(4)
                    .doesNotHaveDuplicates()
                    .contains(question.deciding())
                    .allSatisfy(
                            line -> assertThat(sources.files().get(line.file()).split("\n")[line.number() - 1])
                                    .contains(line.code()));
        });
    }

    @ParameterizedTest
    @MethodSource("gossipkit.grading.core.lab.Labs#all")
    void everySceneCanBePlayedByTheReference(Lab lab) throws Ungradable {
        LoadedSubject reference = SUBJECTS.load(Subject.Reference.argumentFor(lab));

        assertThat(Examiner.scenes(lab)).allSatisfy(scene -> {
            assertThat(scene.rules()).allMatch(rule -> lab.rule(rule).isPresent());
            assertThat(new Situation(scene, 1, new KillSwitch(KillSwitch.limit())).certain(reference))
                    .isPresent();
        });
    }

    @Test
    void theAnswerIsWhatTheClassDoesAndTheLineIsWhereItDecidesSo() throws Ungradable {
        SubjectSources odd = Sources.subject(Sources.doNothing().replaceFirst("leave\\(\\) \\{", """
    leave() {
    if (List.of() == null) { clusterSize(); }
    if (Math.abs(-2) > 1) {
    return List.of(new GossipAction.Send(new Address("10.0.0.5", 1), new GossipMessage.Sync(List.of()))); }
    if (Math.abs(3) == 0) { return null; }
    """));
        Conditions conditions = new Conditions(odd, isolated.compile(odd));
        Scene goodbye = Examiner.scenes(Swim.LAB).stream()
                .filter(scene -> scene.rules().contains("L1"))
                .findFirst()
                .orElseThrow();
        Situation situation = new Situation(goodbye, 1, new KillSwitch(KillSwitch.limit()));

        try (LoadedSubject subject = isolated.load(conditions.prepared())) {
            String answer = situation.certain(subject).orElseThrow().answer();
            Influence influence = Influence.of(situation, subject, conditions, answer);

            assertThat(answer).startsWith("at 0 ms: sends Sync to node5");
            assertThat(influence.turns())
                    .singleElement()
                    .asString()
                    .contains("abs(-2)")
                    .doesNotContain("sends");
            assertThat(influence.unreached()).singleElement().asString().contains("abs(3)");
        }
    }

    @Test
    @Tag("weekly")
    void anotherNameOrSeedGetsOtherQuestions() throws Ungradable {
        SubjectSources same = SUBJECTS.find("solution:rumour");

        assertThat(ofRumour.examine(same, 1)).isEqualTo(viva);
        assertThat(ofRumour.examine(same, 2).questions()).isNotEqualTo(viva.questions());
        assertThat(ofRumour.examine(same.named("bob"), 1).questions()).isNotEqualTo(viva.questions());
    }

    @Test
    void whatLearnersGetIsTheSameWhicheverAnswersAreRight() {
        Viva blind = new Viva(
                viva.name(),
                viva.questions().stream()
                        .map(one -> new Question(
                                one.text(),
                                one.situation(),
                                one.answers().stream()
                                        .map(answer -> new Question.Answer(answer.text(), null, Optional.empty()))
                                        .toList(),
                                one.lines(),
                                null,
                                ""))
                        .toList(),
                viva.files());

        assertThat(viva.html()).isEqualTo(blind.html());
        assertThat(VivaText.forLearner(viva)).isEqualTo(VivaText.forLearner(blind));
    }

    @Test
    void aQuestionCountsOnlyWithItsLine() throws IOException {
        String sheet = VivaText.forLearner(viva);
        for (int number = 1; number <= 5; number++) {
            String key = viva.questions().get(number - 1).key();
            sheet = sheet.replace(
                    "answer " + number + ": ",
                    "answer " + number + ": " + (number <= 3 ? key.toUpperCase(Locale.ROOT) : key.charAt(0)));
        }
        Path file = Files.writeString(folder.resolve("viva.txt"), sheet, StandardCharsets.UTF_16);

        assertThat(KitRun.of("viva", "solution:rumour", "--answers", file).ending(1))
                .containsPattern("3 +false +question 4: ");
    }

    @Test
    void answersToOtherQuestionsGetNoMark() {
        VivaMarks marks = new VivaMarks(Set.of(new Reply("0123456789ab", Map.of())));
        marks.add(viva);

        assertThat(marks.text()).contains("no answers", "viva 0123456789ab fit no submission");
        assertThat(marks.allPassed()).isFalse();
    }

    @Test
    void thePageSavesAnswersThatCanBeMarked() throws IOException {
        try (Browser browser = Browser.start()) {
            browser.open(Files.writeString(folder.resolve("viva.html"), viva.html()), 360, "dark");
            for (int number = 1; number <= 5; number++) {
                for (String letter : viva.questions().get(number - 1).key().split(" ")) {
                    browser.find("[name$='" + number + "'][value=" + letter + "]")
                            .click();
                }
            }
            String saved = URI.create(browser.find("#save").getDomAttribute("href"))
                    .getSchemeSpecificPart()
                    .split(",", 2)[1];
            Files.writeString(folder.resolve("answers.txt"), saved);
            List<String> skipped = new ArrayList<>();
            VivaMarks marks = new VivaMarks(Reply.allIn(folder, skipped::add));
            marks.add(viva);

            assertThat(marks.csv()).contains(",5,true,");
            assertThat(skipped).singleElement().asString().contains("viva.html");
            assertThat(browser.violations()).isEmpty();
            assertThat(browser.consoleErrors()).isEmpty();
            assertThat(browser.sidewaysScroll()).isZero();
        }
    }

    @Test
    void aStarterAndALabWithoutScenesGetASentence() {
        assertThatThrownBy(() -> ofRumour.examine(SUBJECTS.find("rumour"), 1))
                .hasMessageStartingWith("too little of it works");
        assertThatThrownBy(() -> examiner(Labs.of("sets"))).hasMessageStartingWith("the lab sets has no viva");
    }

    private static Examiner examiner(Lab lab) {
        Equipment kit = Equipment.ofKit();
        return new Examiner(lab, kit.mutants().get(), kit.subjects(), isolated);
    }
}
