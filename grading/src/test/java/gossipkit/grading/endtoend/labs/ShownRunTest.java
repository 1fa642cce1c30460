package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.diagram.Drawing;
import gossipkit.grading.core.diagram.Step;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which run a failure shows, and which of its steps it blames. */
@Tag("ci")
class ShownRunTest {

    /** The mutants' diffs say which call goes wrong. A demand on several steps at once blames none. */
    @ParameterizedTest
    @CsvSource({
        "swim, believes-its-own-death, refutation.every-accusation-is-outbid-where-it-came-from, node1 DEAD@0",
        "swim, hearsay-has-no-timer, dead_transition.no-order-makes-a-suspicion-longer-or-shorter,",
        "broadcast, grafts-at-once, repair.nobody-is-asked-for-what-has-come,",
        "rumour, what-is-asked-for-is-hot-again, spread.any-conversation, Pull",
        "rumour, pulls-in-turn, pull.the-next-peer-cannot-be-guessed,",
        "rumour, hands-out-its-own-set, replay.whoever-changes-what-is-returned-does-not-change-the-member,",
        "broadcast, old-news-stays-young, memory.nothing-renews-a-message, Graft m1",
        "broadcast, a-known-peer-comes-up-eager, peers.who-is-up-already-stays-as-it-is-and-nobody-is-its-own-peer,"
    })
    void aStepIsMarkedOnlyIfTheCheckHasJudgedIt(String lab, String mutant, String check, String step)
            throws Ungradable {
        List<String> marked = new Drawing(failure(lab, mutant, check).diagram().orElseThrow())
                .steps().stream()
                        .filter(row -> row.breaksRule() && !row.key().isEmpty())
                        .map(Step::title)
                        .toList();

        assertThat(marked).hasSize(step == null ? 0 : 1).allMatch(title -> title.contains(step));
    }

    /** The model sees that a tick was short only when the next one sends what it has passed over. */
    @Test
    void aMistakeThatShowsLaterMarksTheCallThatItsTextNames() throws Ungradable {
        SubjectSources reference = new Subjects().find("solution").base();
        TreeMap<String, String> files = new TreeMap<>(reference.files());
        files.replaceAll((_, code) -> code.replace("fanout() - out.messages()", "fanout() - out.messages() - 1"));

        LoadedSubject subject = new Subjects().load(new SubjectSources("ada", Swim.LAB, files));
        GradeReport report = new Grader(CheckCatalogue.of(Swim.LAB), SuiteSettings.explaining())
                .grade(subject, 1, Optional.of(Swim.item("fanout_limit")));

        assertThat(report.allFailures())
                .filteredOn(check -> check.message().orElseThrow().text().contains("from the tick at 0 ms"))
                .isNotEmpty()
                .allSatisfy(check -> assertThat(check.diagram().orElseThrow().text())
                        .containsPattern("=> +0  o.*tick")
                        .doesNotContainPattern("=> +1000"));
    }

    @Test
    void aCallThatAcceptsNullIsInTheDiagram() throws Ungradable {
        CheckReport failure =
                failure("rumour", "nobody-may-have-sent-it", "replay.null-is-refused-and-changes-nothing");

        assertThat(failure.diagram().orElseThrow().text()).contains("handleMessage(null, Push[soup])");
    }

    @Test
    void whatIsExpectedOfAWaitNamesItsTime() throws Ungradable {
        CheckReport failure =
                failure("broadcast", "grafts-at-once", "repair.what-does-not-come-is-asked-for-and-delivered");

        assertThat(failure.message().orElseThrow().text())
                .contains("Graft m1 to node2 from a timer between 499 and 500 ms");
        assertThat(failure.diagram().orElseThrow().header()).startsWith("node1 with scripted peers, seed ");
    }

    private static CheckReport failure(String labName, String mutant, String check) throws Ungradable {
        Lab lab = Labs.of(labName);
        return new Grader(CheckCatalogue.of(lab), SuiteSettings.explaining())
                .grade(new Subjects().load("mutant:" + mutant), 1, lab.item(check.split("\\.")[0])).failures().stream()
                        .filter(failed -> failed.id().equals(check))
                        .findFirst()
                        .orElseThrow();
    }

    @Test
    void theDiagramEndsWithTheDeathThatWasWrong() throws Ungradable {
        GradeReport report = new Grader(CheckCatalogue.of(Swim.LAB), SuiteSettings.explaining())
                .grade(new Subjects().load("mutant:stale-timer-kills"), 1, Optional.of(Swim.item("dead_transition")));

        assertThat(report.failures())
                .filteredOn(check -> check.id().equals("dead_transition.a-timer-belongs-to-one-suspicion"))
                .singleElement()
                .satisfies(check -> assertThat(check.diagram().orElseThrow().text())
                        .contains("node5 SUSPECT@1", "node5: SUSPECT -> DEAD"));
    }
}
