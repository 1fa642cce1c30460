package gossipkit.grading.core.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowable;

import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Referee;
import gossipkit.tests.swim.harness.Tasks;
import gossipkit.tests.swim.history.Scene;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SceneRulesTest {

    private static final Lab LAB = Labs.of("swim");

    @Checks("indirect_probe")
    static class Specimen {
        @Check(rules = {"P4", "P6"})
        void claimsTooMuch() {
            Scene scene = Scene.start();
            scene.expect("P6", () -> assertThat(scene.view()).as("members").hasSize(2));
        }

        @Check(task = "ping_ack", rules = "P6.ack-after-timeout")
        void namesALaterClause() {
            Scene.start();
        }
    }

    private LoadedSubject reference;

    @BeforeEach
    void bindReference() throws Ungradable {
        reference = new Subjects().load("solution");
        Binding.bind(reference, 1);
    }

    @AfterEach
    void close() {
        reference.close();
    }

    @Test
    void aFailedAssertionBlamesOnlyItsRule() {
        CheckInfo check = new CheckCatalogue(LAB, List.of(Specimen.class), List.of())
                .check("indirect_probe.claims-too-much")
                .orElseThrow();

        Failure failure = Diagnosis.of(catchThrowable(new Specimen()::claimsTooMuch), check)
                .failure();

        assertThat(failure.clause()).contains("P6");
        assertThat(failure.expected()).contains("the number of members to be 2");
        assertThat(failure.found()).isEqualTo("1");
    }

    @Test
    void aSceneTakesItsTaskAndRulesFromItsCheck() {
        assertThat(Tasks.IDS)
                .isEqualTo(LAB.exercise().items().stream().map(Item::id).toList());
        assertThat(problems(LAB, new Specimen()::namesALaterClause))
                .singleElement()
                .asString()
                .contains("SceneRulesTest.java:", "P6.ack-after-timeout", "for this task");
        assertThatIllegalStateException().isThrownBy(Scene::start).withMessageContaining("Scene.judging");
    }

    @Test
    void onlyNamesThatAreNeverJudgedAreProblems() {
        assertThat(problems(LAB, () -> Scene.judging(5, "P1", "P4.number-of-relays")))
                .isEmpty();
        assertThat(problems(LAB, () -> Scene.judging(4, "P4"))).hasSize(1);
        assertThat(problems(LAB, () -> Scene.judging(5, "P4.number-of-relay")))
                .singleElement()
                .asString()
                .contains("did you mean P4.number-of-relays");
        assertThat(problems(Labs.of("seal"), () -> Referee.ofRules("A3", "A33")))
                .singleElement()
                .asString()
                .contains("A33", "seal has no such rule");
    }

    private static List<String> problems(Lab lab, Runnable check) {
        UnjudgedRuleFinder unjudged = new UnjudgedRuleFinder(lab);
        return unjudged.watch(() -> {
            check.run();
            return unjudged.problems();
        });
    }
}
