package gossipkit.grading.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.analysis.Witness;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** PIT's mutants of a variant of {@code rumour}, which has a method more that nobody calls. */
@Tag("ci")
class PitRunTest {

    private static final Lab LAB = Labs.of("rumour");
    private static final Subjects SUBJECTS = new Subjects();
    private static final String UNUSED = "int unused(int number) { return number + 1; }";

    private static PitResults results;

    @BeforeAll
    static void mutate() throws Ungradable {
        results = new PitResults(edited(PitRunTest::withUnusedMethod)
                .run(CheckCatalogue.of(LAB), 0, Integer.MAX_VALUE, Progress.NONE)
                .mutations());
    }

    @Test
    void aKilledMutantNamesOneCheck() {
        assertThat(results.mutations())
                .filteredOn(mutation -> !mutation.survived())
                .hasSizeGreaterThan(50)
                .allSatisfy(mutation -> assertThat(mutation.killedBy()).hasSize(1));
    }

    @Test
    void aSurvivorThatAnswersDifferentlyHasAShortRunThatReplays() {
        Witness.Run run = witness("Collections.rotate", "VoidMethodCall").run().orElseThrow();

        assertThat(run.length()).isLessThan(8);
        assertThat(run.call()).startsWith("tick(");
        assertThat(run.answers().orElseThrow().found())
                .contains("Push")
                .isNotEqualTo(run.answers().orElseThrow().expected());
        assertThat(run.diagram().orElseThrow()).contains("Push", "tick(").doesNotContain("sends nothing");
        KitRun.of("replay", run.token(), "solution:rumour").ending(0);
    }

    @Test
    void anEquivalentSurvivorHasTheNumberOfCallsThatWereCompared() {
        Witness witness = witness("(tick + 1) % settings", "Math");

        assertThat(witness.run()).isEmpty();
        assertThat(witness.calls()).isGreaterThan(1_000);
        assertThat(CheckCatalogue.of(LAB).check(witness.check())).isPresent();
    }

    @Test
    void aSurvivorNamesTheChecksThatReachIt() {
        assertThat(results.survivors())
                .filteredOn(one -> one.status().equals("SURVIVED"))
                .isNotEmpty()
                .allSatisfy(one -> assertThat(one.coveredBy())
                        .contains(one.witness().orElseThrow().check()));
    }

    @Test
    void codeThatNoRunReachesIsNotCovered() {
        assertThat(results.mutations())
                .filteredOn(mutation -> mutation.method().endsWith(".unused"))
                .isNotEmpty()
                .allMatch(mutation -> mutation.status().equals("NO_COVERAGE") && mutation.isOpen());
    }

    @Test
    void resultsFollowTheirLinesAfterAComment() throws Ungradable {
        List<PitMutation> later =
                edited(text -> "// one\n// two\n" + withUnusedMethod(text)).mutations();

        assertThat(results.movedTo(later).orElseThrow().survivors())
                .extracting(mutation -> mutation.line() - 2 + mutation.key())
                .containsExactlyElementsOf(results.survivors().stream()
                        .map(mutation -> mutation.line() + mutation.key())
                        .toList());
        assertThat(results.movedTo(edited(text -> text).mutations())).isEmpty();
    }

    @Test
    void aPartHasTheFatesThatItsMutantsHaveInTheWholeRun() throws Ungradable {
        PitRun.Stretch part = edited(PitRunTest::withUnusedMethod).run(CheckCatalogue.of(LAB), 3, 9, Progress.NONE);

        assertThat(part.mutations())
                .map(one -> one.key() + one.survived())
                .isEqualTo(results.mutations().subList(3, 9).stream()
                        .map(one -> one.key() + one.survived())
                        .toList());
    }

    @Test
    void aClassThatFailsACheckIsNotMutated() throws Ungradable {
        PitRun wrong = edited(text -> text.replace("(tick + 1) % settings", "(tick + 0) % settings"));

        assertThatThrownBy(() -> wrong.run(CheckCatalogue.of(LAB), 0, Integer.MAX_VALUE, Progress.NONE))
                .isInstanceOf(GraderFault.class)
                .hasMessageContaining("without any mutation, it fails the check");
    }

    private static Witness witness(String line, String mutator) {
        return results.survivors().stream()
                .filter(one -> one.source().contains(line) && one.mutator().startsWith(mutator))
                .findFirst()
                .flatMap(PitMutation::witness)
                .orElseThrow();
    }

    private static String withUnusedMethod(String text) {
        return text.substring(0, text.lastIndexOf('}')) + UNUSED + "\n}\n";
    }

    private static PitRun edited(UnaryOperator<String> edit) throws Ungradable {
        SubjectSources variant = SUBJECTS.find(SUBJECTS.kit().variants(LAB).resolve("asks-first"));
        SortedMap<String, String> files = new TreeMap<>(variant.files());
        files.compute(LAB.exercise().file(), (name, text) -> edit.apply(text));
        return new PitRun(SUBJECTS, new SubjectSources(variant.name(), LAB, files));
    }
}
