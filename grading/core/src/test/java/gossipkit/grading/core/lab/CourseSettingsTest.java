package gossipkit.grading.core.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.engine.Fingerprint;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code course.yaml} makes of a lab. */
public class CourseSettingsTest {

    private static final Lab CARD = Labs.whole("versions");

    /** That lab in a course with those settings. */
    public static Lab set(String lab, String settings) {
        return CourseSettings.read("course.yaml", settings, Labs.namesOfKit(), Labs::whole)
                .applyTo(Labs.whole(lab));
    }

    private static Lab versions(String settings) {
        return set("versions", "labs:\n  versions: {" + settings + "}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "# nothing yet\n", "labs:\n", "---\nlabs:\n  versions:\n    points:\n      # merge: 1\n"})
    void aFileThatSetsNothingChangesNothing(String settings) {
        Lab lab = set("versions", settings);

        assertThat(lab).usingRecursiveComparison().isEqualTo(CARD);
        assertThat(Fingerprint.of(lab)).isEqualTo(Fingerprint.of(CARD));
    }

    @Test
    void aDroppedLastTaskLeavesTheGuaranteesAndTheClassicMistakes() {
        Lab lab = versions("passMark: 50 %, points: {merge: 35, restart: 0}");

        assertThat(lab.passMark()).isEqualTo(50);
        assertThat(lab.item("merge").orElseThrow().points()).isEqualTo("35");
        assertThat(lab.item("restart")).isEmpty();
        assertThat(lab.guarantees()).hasSameSizeAs(CARD.guarantees());
        assertThat(lab.guarantees())
                .flatMap(Guarantee::laterTasks)
                .map(Item::id)
                .containsOnly("compare", "delete");
        assertThat(lab.classicMistakes()).isEqualTo(CARD.classicMistakes());
        assertThat(CheckCatalogue.of(lab).checks())
                .noneMatch(check -> check.id().startsWith("restart."));
        assertThat(Fingerprint.of(lab)).isNotEqualTo(Fingerprint.of(CARD));
    }

    @Test
    void whatNeedsADroppedTaskDoesNotDecideThePass() {
        Lab lab = versions("points: {merge: 0, delete: 40}");

        assertThat(CheckCatalogue.of(lab).guarantees()).isEmpty();
        assertThat(lab.classicMistakes()).map(ClassicMistake::letter).containsExactly("A", "B", "D");
        assertThat(lab.item("delete").orElseThrow().task()).isEqualTo("6");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            swim     | leave: 0, refutation: 20        | ABCDEF | true
            swim     | fanout_limit: 0, refutation: 25 | ABCF   | true
            swim     | ping_ack: 0, refutation: 25     | ABCDE  | false
            quorum   | ready: 0, deliver: 40           | BCDE   | false
            seal     | fresh: 0, limits: 30            | ABCD   | true
            versions | compare: 0, merge: 35           | ABCD   | true
            """)
    void whatDoesNotNeedADroppedTaskStillCounts(String id, String points, String letters, boolean guarantees) {
        Lab lab = set(id, "labs: {" + id + ": {points: {" + points + "}}}");

        assertThat(lab.classicMistakes()).map(ClassicMistake::letter).containsExactly(letters.split(""));
        assertThat(!lab.guarantees().isEmpty()).isEqualTo(guarantees);
    }

    @Test
    void aCardWithoutNeedsCountsNoMistakeAfterADroppedTask() {
        Prerequisites silent = new Prerequisites(Labs.flagship(), CardNode.read("lab.yaml", "id: swim"));

        assertThat(silent.mistakesWithout(Set.of("leave")))
                .map(ClassicMistake::letter)
                .containsExactly("A", "B", "C", "F");
    }

    @Test
    void aCardThatNeedsAnUnknownTaskIsRefused() {
        assertThatThrownBy(() -> new Prerequisites(CARD, CardNode.read("lab.yaml", "needs: {A: [marge]}")))
                .hasMessageContainingAll("lab.yaml", "marge", "no task");
    }

    @Test
    void theInstructorMayDecideOtherwise() {
        Lab strict = versions("points: {overwrite: 0, merge: 35}, guarantees: yes, classicMistakes: [D, A]");
        Lab mild = versions("guarantees: false, classicMistakes: []");

        assertThat(strict.guarantees()).isEqualTo(CARD.guarantees());
        assertThat(strict.classicMistakes()).map(ClassicMistake::letter).containsExactly("A", "D");
        assertThat(mild.guarantees()).isEmpty();
        assertThat(mild.classicMistakes()).isEmpty();
    }

    @Test
    void nameDeadlineAndHintsDoNotChangeTheFingerprint() {
        Lab lab = set("versions", "name: DS\nlabs: {versions: {deadline: 2027-03-01T9:30:00+01:00, hints: 1}}");

        assertThat(lab.terms().heading()).hasValue("DS, due 2027-03-01 09:30 +01:00");
        assertThat(lab.terms().allowed(List.of("a", "b", "c"))).containsExactly("a");
        assertThat(Fingerprint.of(lab)).isEqualTo(Fingerprint.of(CARD));
    }

    @Test
    void whatAHandoutGetsSetsTheSameLabAndSaysNothingOfOthers() {
        Lab lab = set("versions", """
                name: 'Systèmes "répartis": 2'  # secret remark
                labs:
                  sets: {passMark: 10}
                  versions: {deadline: 2027-03-01 23:59 CET, hints: 0, points: {merge: 0, delete: 40},
                    late: {grace: 2h, perDay: 2.5 %, maxDays: 3}, parts: {code: 80, Oral exam: 20}}
                """);

        String text = CourseSettings.textFor(List.of(lab));

        assertThat(text).doesNotContain("secret", "sets");
        assertThat(set("versions", text)).usingRecursiveComparison().isEqualTo(lab);
    }

    @Test
    void aLabMayHaveTheNameOfAKey() {
        List<String> labs = List.of("name", "labs", "versions");

        assertThat(CourseSettings.read("course.yaml", "name: Names\nlabs: {versions: {}}", labs, Labs::whole)
                        .terms()
                        .course())
                .contains("Names");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            nmae: x                                         | 1: there is no key "nmae"; did you mean name?
            labs:/  version: {}                             | 2: there is no lab "version"; did you mean versions?
            labs:/versions:/  passMark: 5                   | 2: versions belongs below "labs:"
            labs:/  versions:/    pass_mark: 5              | 3: there is no key "pass_mark"; did you mean passMark?
            labs:/  versions:/    points:/    merge: 25     | 4: merge belongs below "points:"
            labs:/  versions:/    points:/      Merge: 25   | 4: there is no task "Merge"; did you mean merge?
            labs:/  versions:/    points: {merge:25}        | 3: put a space after the colon in "merge:25"
            labs:/  versions:/    points:/      restart: 0  | 3: points of versions add up to 90, not to 100: add 10
            labs:/  swim:/    points: {auto_tune: 30}       | 3: points of the bonus of swim add up to 105
            labs:/  versions:/    points: {merge: 12.55}    | 3: merge must be a number from 0 with at most one decimal, not 12.55
            labs:/  versions:/    passMark: 101             | 3: passMark must be a whole number from 0 to 100
            labs:/  versions:/    passMark:                 | 3: passMark must be a whole number
            labs:/  versions:/    hints: -1                 | 3: hints must be a whole number from 0 to 3
            labs:/  sets: {}/  versions: {}/  sets: {}      | 4: labs has two values for sets
            labs:/  versions:/    deadline: 01.03.2027      | 3: deadline must look like 2027-03-01
            labs:/  versions:/    deadline: 2027-02-30      | 3: deadline is not a day or a time that exists
            labs:/  versions:/    guarantees: some          | 3: guarantees must be true or false
            labs:/  sets:/    late: {perDay: 5}             | 3: late needs a deadline
            labs:/  sets: {deadline: 2027-03-01,/    late: {perDay: 110%}}         | 3: perDay must be points
            labs:/  sets: {deadline: 2027-03-01,/    late: {perDay: 5, grace: 15}} | 3: grace must be minutes
            labs:/  sets: {deadline: 2027-03-01,/    late: {perDay: 5, grace: 90s}} | 3: grace must be minutes
            labs:/  sets: {deadline: 2027-03-01,/    late: {perday: 5}}            | 3: there is no key "perday"
            labs:/  sets:/    parts: {code: 60, tests: 30}  | 3: parts add up to 90, not to 100
            labs:/  sets:/    parts: {code: 60, days: 40}   | 3: days cannot be the name of a part
            labs:/  versions:/    classicMistakes: [Z]      | 3: classicMistakes must be a list of some of these
            """)
    void aMistakeNamesItsLineAndItsCause(String lines, String message) {
        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(() -> set("sets", lines.replace('/', '\n')))
                .withMessageStartingWith("course.yaml, line " + message);
    }

    @Test
    void aCardCannotGiveATaskNoPoints() {
        String card =
                Resource.text(Labs.class, "/gossipkit/tests/versions/lab.yaml").replaceFirst("points: 10", "points: 0");

        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(() -> LabCard.read(CardNode.read("lab.yaml", card), ProjectJar.of(Map.of())))
                .withMessageMatching("lab.yaml, line \\d+: points must be at least 1.*course.yaml.*");
    }

    @Test
    void onlyALabWithPropertiesForItsFirstPageIsMarkedByThem() {
        assertThat(set("swim", "labs: {swim: {rules: page}}").marking()).isEqualTo(Marking.PAGE);
        assertThatThrownBy(() -> set("versions", "labs: {versions: {rules: page}}"))
                .hasMessageContainingAll("cannot be page", "versions", "write false");
        assertThatThrownBy(() -> set("swim", "labs: {swim: {rules: pages}}"))
                .hasMessageContaining("must be true, false or page");
    }

    @Test
    void aDroppedCheckMustBeOneOfTheMarking() {
        String property = "leave.leaving-is-announced";

        assertThat(set("swim", "labs: {swim: {rules: page, dropChecks: [" + property + "]}}")
                        .terms()
                        .droppedChecks())
                .containsExactly(property);
        assertThatThrownBy(() -> set("swim", "labs: {swim: {rules: page, dropChecks: [leave.any-history]}}"))
                .hasMessageContaining("no visible check of this lab with \"rules: page\"");
    }
}
